package dev.hypha.bench.batches;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The cores to which `taskset` can bind the workers.
///
/// @param numbers one for each worker; empty if there is no `taskset`, or there are too few cores
record Cores(List<Integer> numbers) {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String ALLOWED = "Cpus_allowed_list:";

    /// Chooses among the cores of this process, which in a container need not begin with 0.
    static Cores choose(int workers) throws IOException {
        if (!hasTaskset() || !Files.exists(STATUS)) {
            return new Cores(List.of());
        }
        List<Integer> allowed = Files.readAllLines(STATUS).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .flatMap(line ->
                        Stream.of(line.substring(ALLOWED.length()).strip().split(",", -1)))
                .flatMap(Cores::range)
                .toList();
        return new Cores(allowed.size() < workers ? List.of() : allowed.subList(0, workers));
    }

    private static boolean hasTaskset() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "taskset")));
    }

    private static Stream<Integer> range(String text) {
        String[] ends = text.split("-", -1);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed();
    }

    /// The words before the command of a worker.
    List<String> launcher(int worker) {
        return numbers.isEmpty()
                ? List.of()
                : List.of("taskset", "-c", numbers.get(worker).toString());
    }

    String describe() {
        return numbers.isEmpty()
                ? "The workers are not bound to cores, which needs taskset and a core for each. They may use more than one."
                : "The workers are bound to the cores " + numbers + ".";
    }
}
