package dev.hypha.core.internal.children;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;

/// Runs in a child, and ends it as soon as its parent has ended, even if that was killed.
///
/// @param folder that of the child
public record ParentWatch(Path folder) {
    /// Waits for one message of the parent, and handles it.
    @FunctionalInterface
    public interface Receiver {
        /// Throws at the end of the input
        void receive() throws IOException;
    }

    /// Receives messages on a new thread until they end. If the system runs out of memory, it kills this process
    /// before the parent from now on.
    public void start(Receiver receiver) {
        Thread.ofPlatform().daemon().name("hypha-parent").start(() -> {
            ProcFiles.offer("oom_score_adj", "1000");
            try {
                while (true) {
                    receiver.receive();
                }
            } catch (IOException e) {
                halt();
            }
        });
    }

    /// Leaves no programs and no files. It halts, because work may run on in native code that nothing interrupts.
    public void halt() {
        try {
            ProcessSessions.killAll(ProcessHandle.current());
            NodeFolder.deleteTree(folder);
        } catch (IOException e) {
            // The next parent deletes what is left.
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
