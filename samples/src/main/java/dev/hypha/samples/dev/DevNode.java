package dev.hypha.samples.dev;

import dev.hypha.cluster.NodeMain;
import dev.hypha.samples.workers.Folders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A worker of a dev cluster. When its parent ends, even by `kill -9`, its standard input ends; it then deletes the
/// cluster's temporary folder and halts.
final class DevNode {
    private DevNode() {}

    /// Runs the worker.
    ///
    /// @param arguments the options of `hypha node`, then the temporary folder
    public static void main(String[] arguments) {
        List<String> options = new ArrayList<>(List.of(arguments));
        Path folder = Path.of(options.removeLast());
        Thread.ofPlatform().daemon().name("parent").start(() -> endWithInput(folder));
        options.addAll(List.of("--coordination", "algorithm=single", "--coordination", "members=worker-1"));
        NodeMain.main(options.toArray(String[]::new));
    }

    private static void endWithInput(Path folder) {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken pipe means the same as its end.
        }
        Folders.delete(folder);
        Runtime.getRuntime().halt(1);
    }
}
