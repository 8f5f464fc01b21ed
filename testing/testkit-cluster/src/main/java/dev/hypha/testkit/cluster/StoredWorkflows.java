package dev.hypha.testkit.cluster;

import dev.hypha.durable.WorkflowCheck;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import java.nio.file.Path;
import java.util.List;

/// Replays exported workflows with the code on a test's class path. It needs `dev.hypha:durable`, and
/// [WorkflowCheck] says what runs.
///
/// ```java
/// StoredWorkflows.assertFit(Path.of("src/test/workflows"));
/// ```
public final class StoredWorkflows {
    private StoredWorkflows() {}

    /// Asserts that the code repeats each history to its end, and that no workflow would be blocked.
    ///
    /// @param exports a file from `hypha durable export`, or a folder with such `.json` and `.jsonl` files
    /// @return the results, with their warnings
    /// @throws AssertionError with each call that does not fit
    /// @throws dev.hypha.durable.DurableException if there is no export, or one cannot be read
    /// @throws InterruptedException if interrupted while waiting
    public static List<WorkflowCheck.Result> assertFit(Path exports) throws InterruptedException {
        return assertFit(exports, LocalRuntime.builder());
    }

    /// Like [#assertFit(Path)], for workflows that are instance methods.
    ///
    /// @param exports a file or a folder
    /// @param node a single node, with the objects or setups that they need
    /// @return the results, with their warnings
    /// @throws InterruptedException if interrupted while waiting
    public static List<WorkflowCheck.Result> assertFit(Path exports, LocalRuntimeBuilder node)
            throws InterruptedException {
        try (LocalRuntime runtime = node.start();
                WorkflowCheck check = WorkflowCheck.start(runtime)) {
            return check.assertFit(exports);
        }
    }
}
