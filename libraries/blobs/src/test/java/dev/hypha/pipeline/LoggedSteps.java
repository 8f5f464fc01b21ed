package dev.hypha.pipeline;

import dev.hypha.annotations.DistributedFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/// Functions that note their runs in a file. A static counter would make `remember` take them for changed.
final class LoggedSteps {
    private LoggedSteps() {}

    private static void log(String file, String function) throws IOException {
        Files.writeString(Path.of(file), function + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @DistributedFunction(idempotent = true)
    static int negate(String log, int number) throws IOException {
        log(log, "negate");
        return -number;
    }

    @DistributedFunction(idempotent = true)
    static List<Integer> echo(String log, List<Integer> numbers) throws IOException {
        log(log, "echo");
        return numbers;
    }

    @DistributedFunction(idempotent = true)
    static Kept<String> keep(String log) throws IOException {
        log(log, "keep");
        return Kept.of("kept");
    }
}
