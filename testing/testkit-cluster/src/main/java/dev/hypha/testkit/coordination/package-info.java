/// Tests for coordination: the contract that every engine inherits, a checker for histories of operations, and a
/// simulation of the state machines under faults.
@NullMarked
package dev.hypha.testkit.coordination;

import org.jspecify.annotations.NullMarked;
