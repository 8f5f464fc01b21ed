package dev.hypha.samples.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/// Runs the scenarios of `scenarios.mjs` in one Node.js and one Chromium, each with a profile of its own. After a
/// failure, the next scenario gets new ones.
final class Scenarios implements AutoCloseable {
    /// The line that follows the output of a scenario that has passed.
    private static final String PASSED = "(passed)";

    private final ProcessBuilder command;
    private Optional<Process> node = Optional.empty();

    Scenarios(ProcessBuilder command) {
        this.command = command.redirectErrorStream(true);
    }

    /// Returns what the scenario has printed.
    ///
    /// @param scenario its name and its argument
    String run(List<String> scenario) throws Exception {
        if (node.isEmpty()) {
            node = Optional.of(command.start());
        }
        Process running = node.orElseThrow();
        try {
            running.outputWriter(UTF_8)
                    .append(Curl.JSON.writeValueAsString(scenario) + "\n")
                    .flush();
            // On another thread, because the time-out of a test cannot interrupt the reading of a pipe.
            FutureTask<String> output = new FutureTask<>(() -> readUntilPassed(running));
            Thread.ofPlatform().daemon().start(output);
            return output.get();
        } catch (Exception e) {
            close();
            throw e;
        }
    }

    private static String readUntilPassed(Process node) throws IOException {
        StringBuilder output = new StringBuilder();
        while (true) {
            String line = node.inputReader(UTF_8).readLine();
            assertNotNull(line, output::toString);
            if (line.equals(PASSED)) {
                return output.toString();
            }
            output.append(line).append('\n');
        }
    }

    /// Playwright closes its browser at SIGTERM, and Node.js ends with its input.
    @Override
    public void close() {
        node.ifPresent(running -> {
            running.destroy();
            running.onExit().join();
        });
        node = Optional.empty();
    }
}
