package dev.hypha.samples.workers;

import dev.hypha.cluster.NodeMain;

/// A node that ends with the process that started it, even if that process was killed.
public final class WorkerMain {
    private WorkerMain() {}

    /// Runs a node.
    ///
    /// @param arguments the options of `hypha node`
    public static void main(String[] arguments) {
        endWithParent();
        QuietLog.ofWorker();
        NodeMain.main(arguments);
    }

    /// Makes this process end when its parent process ends.
    public static void endWithParent() {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var unusedEnd = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
    }
}
