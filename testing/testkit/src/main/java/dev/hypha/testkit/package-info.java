/// Contract tests that every implementation must pass, and tools for tests.
///
/// Start at [RuntimeContract]: the tests of a runtime extend it and start a cluster of its kind.
@NullMarked
package dev.hypha.testkit;

import org.jspecify.annotations.NullMarked;
