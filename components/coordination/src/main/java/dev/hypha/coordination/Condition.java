package dev.hypha.coordination;

import dev.hypha.TaskContext;
import java.util.List;

/// What must hold for a write to take effect.
public sealed interface Condition {
    /// No condition.
    ///
    /// @return always holds
    static Condition always() {
        return new Always();
    }

    /// The register does not exist.
    ///
    /// @return the condition for creating a register
    static Condition absent() {
        return new Absent();
    }

    /// Returns the condition for a lock that the current call has taken.
    ///
    /// @param lock the name of the lock
    /// @return holds while the call holds the lock
    /// @throws IllegalStateException if the call has not taken the lock
    static Condition heldByTask(String lock) {
        return new Held(
                lock,
                TaskContext.current()
                        .fencingToken(lock)
                        .orElseThrow(() -> new IllegalStateException(
                                "this task has not taken the lock '" + lock + "'; take it first")));
    }

    /// Combines two conditions.
    ///
    /// @param other the second condition
    /// @return holds if both hold
    default Condition and(Condition other) {
        return new All(List.of(this, other));
    }

    /// The single conditions that make up this one.
    ///
    /// @return no element is an [All]
    default List<Condition> parts() {
        return List.of(this);
    }

    /// See [#always].
    record Always() implements Condition {}

    /// See [#absent].
    record Absent() implements Condition {}

    /// The register has not been written since it was read.
    ///
    /// @param revision its revision when it was read
    record Unchanged(long revision) implements Condition {}

    /// A lock of the register's space is held with this token.
    ///
    /// @param lock the name of the lock
    /// @param token the holder's token
    record Held(String lock, long token) implements Condition {}

    /// Several conditions hold.
    ///
    /// @param parts the conditions
    record All(List<Condition> parts) implements Condition {
        /// Flattens nested combinations.
        public All {
            parts = parts.stream().flatMap(each -> each.parts().stream()).toList();
        }
    }
}
