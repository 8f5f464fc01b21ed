package dev.hypha.distribution;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The functions that the tests put into the folder `functions`.
final class Work {
    private Work() {}

    /// Adds a file to a folder, and runs until the folder has the file `end`. It must not be repeated.
    @DistributedFunction
    static int hold(String folder, byte[] ballast) throws IOException, InterruptedException {
        Files.createFile(Path.of(folder, TaskContext.current().id().toString()));
        while (!Files.exists(Path.of(folder, "end"))) {
            Thread.sleep(20);
        }
        return ballast.length;
    }

    /// Runs until a file exists, and returns the nodes that it has run on.
    @DistributedFunction(idempotent = true, checkpoint = String.class)
    static String wander(String end) throws InterruptedException {
        TaskContext task = TaskContext.current();
        String nodes = task.restored(String.class).map(before -> before + " ").orElse("")
                + task.node().name();
        task.checkpoint(nodes);
        while (!Files.exists(Path.of(end))) {
            Thread.sleep(100);
        }
        return nodes;
    }

    @DistributedFunction
    static byte[] echo(byte[] bytes, int millis) throws InterruptedException {
        Thread.sleep(millis);
        return bytes;
    }

    @DistributedFunction
    static byte[] zeros(int length) {
        return new byte[length];
    }
}
