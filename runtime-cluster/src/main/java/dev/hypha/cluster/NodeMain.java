package dev.hypha.cluster;

import dev.hypha.spi.internal.TypedPath;
import java.nio.file.Path;
import picocli.CommandLine;

/// Runs a worker for the functions on its class path, as `hypha node` does.
public final class NodeMain {
    private NodeMain() {}

    /// Runs the worker until the process is asked to end.
    ///
    /// @param arguments see `--help`
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new NodeCommand(System.getenv()))
                .registerConverter(Path.class, text -> TypedPath.expand(text, System.getenv()))
                .execute(arguments));
    }
}
