package dev.hypha.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.List;

/// A process that reads commands and marks the end of each answer. Unlike a wait of `Await`, a command may take as long
/// as the test's timeout allows. It fails with all output if the process ends.
final class Terminal implements AutoCloseable {
    /// The line that follows each answer.
    static final String PROMPT = "(ready for the next command)";

    private final ChildJvm child;

    Terminal(ProcessBuilder command) throws IOException {
        child = ChildJvm.start(command);
    }

    /// Runs commands, if the process is a shell. In braces, none reads the following ones as its input.
    String sh(String commands) throws IOException, InterruptedException {
        return ask("{\n" + commands + "\n} </dev/null; printf '\\n%s\\n' '" + PROMPT + "'");
    }

    /// Sends a command, and returns the answer.
    String ask(String command) throws IOException, InterruptedException {
        child.assertRuns();
        int before = child.lines().size();
        child.process().outputWriter(UTF_8).append(command).append('\n').flush();
        while (true) {
            List<String> answer = child.lines().stream().skip(before).toList();
            if (answer.contains(PROMPT)) {
                return String.join("\n", answer.subList(0, answer.indexOf(PROMPT)))
                        .strip();
            }
            if (!child.process().isAlive()) {
                throw new AssertionError(command + "\nended with " + child.awaitExit() + ":\n" + child.output());
            }
            Thread.sleep(100);
        }
    }

    @Override
    public void close() {
        child.close();
    }
}
