package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// Functions that run a shell with a child. They mark their probe with the ids of both processes.
final class ProgramFunctions {
    private ProgramFunctions() {}

    @DistributedFunction
    static int runs(String probe, boolean readsAll) throws IOException {
        Process shell = TaskContext.current().start(new ProcessBuilder("sh", "-c", "sleep 100 & echo $!; wait"));
        Probe.named(probe).mark(Long.toString(shell.pid()));
        Probe.named(probe)
                .mark(Objects.requireNonNull(
                        shell.inputReader(StandardCharsets.UTF_8).readLine()));
        return readsAll ? shell.getInputStream().readAllBytes().length : 0;
    }
}
