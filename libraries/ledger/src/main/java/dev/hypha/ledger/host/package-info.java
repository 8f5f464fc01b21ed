/// Runs members: from their folders in processes of their own, or all in one JVM for tests.
@NullMarked
package dev.hypha.ledger.host;

import org.jspecify.annotations.NullMarked;
