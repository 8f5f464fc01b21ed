/// The members, weights and open proposals of ledgers in the console.
@NullMarked
package dev.hypha.ledger.console;

import org.jspecify.annotations.NullMarked;
