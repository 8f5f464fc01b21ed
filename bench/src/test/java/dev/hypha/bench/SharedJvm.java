package dev.hypha.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Runs one benchmark after another in one JVM, so that they share its loaded and compiled code. After a failure, the
/// next benchmark gets a new JVM.
final class SharedJvm {
    /// The line that follows the output of a benchmark that has passed.
    private static final String PASSED = "(benchmark %d has passed)";

    private final JvmCommand command;
    private Optional<ChildJvm> jvm = Optional.empty();
    private int runs;

    /// @param command that of this class
    SharedJvm(JvmCommand command) {
        this.command = command;
    }

    /// Reads lines with the number of a run, a class and its arguments.
    static void main() {
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            List<String> words = List.of(line.split("\t", -1));
            try {
                Object arguments = words.subList(2, words.size()).toArray(String[]::new);
                Class.forName(words.get(1)).getMethod("main", String[].class).invoke(null, arguments);
            } catch (ReflectiveOperationException | LinkageError e) {
                e.printStackTrace(System.err);
                Runtime.getRuntime().halt(1);
            }
            IO.println(PASSED.formatted(Integer.valueOf(words.getFirst())));
        }
    }

    /// Returns what the benchmark has printed.
    ///
    /// @param words its class and its arguments
    String run(List<String> words) throws IOException {
        if (jvm.isEmpty()) {
            jvm = Optional.of(command.start());
        }
        ChildJvm running = jvm.orElseThrow();
        int earlierLines = running.lines().size();
        runs++;
        try {
            running.process()
                    .outputWriter(UTF_8)
                    .append(runs + "\t" + String.join("\t", words) + "\n")
                    .flush();
            running.await(PASSED.formatted(runs));
        } catch (IOException | AssertionError e) {
            running.close();
            jvm = Optional.empty();
            throw e;
        }
        return String.join("\n", running.lines().stream().skip(earlierLines).toList());
    }

    /// Lets the JVM end by itself, which it does not if a benchmark has left a thread running.
    void end() throws IOException, InterruptedException {
        if (jvm.isPresent()) {
            try (ChildJvm running = jvm.orElseThrow()) {
                running.process().getOutputStream().close();
                running.endsWith(0);
            }
        }
    }
}
