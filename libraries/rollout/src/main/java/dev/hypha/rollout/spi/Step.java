package dev.hypha.rollout.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One action for one tenant. If its driver dies, another one runs it again with the same [StepContext#key], so it
/// must be safe to repeat. An exception fails the stage.
@FunctionalInterface
public interface Step {

    /// Makes the change. It is interrupted at its timeout, and when its driver loses the leadership.
    ///
    /// @param context its key, its token, and what it can store
    /// @throws Exception with a message for the operator
    void run(StepContext context) throws Exception;

    /// Takes the change back. It is also called for a step that did not finish, or was just about to start.
    ///
    /// @param context has the snapshot, if [#run] stored one
    /// @throws Exception to stop the rollback
    default void restore(StepContext context) throws Exception {}

    /// Checks that nobody else has touched the change. It is called before a retry, unless that overwrites.
    ///
    /// @param context has the notes of earlier runs
    /// @throws Exception to report a conflict
    default void verify(StepContext context) throws Exception {}

    /// Names what the step changes besides its tenant. Two tasks with a common name never run at once.
    ///
    /// @return for example the address of a document
    default Set<String> touches() {
        return Set.of();
    }

    /// Describes the change for a dry run, without making it.
    ///
    /// @param assumed what the earlier steps of this dry run would have written; the step may add to it
    /// @return the differences
    /// @throws Exception if the current state cannot be read
    default List<Difference> preview(Map<String, byte[]> assumed) throws Exception {
        return List.of();
    }

    /// Something that a step would change.
    ///
    /// @param what its name
    /// @param before empty if it is new
    /// @param after empty if it is removed
    record Difference(String what, Optional<String> before, Optional<String> after) {}
}
