package dev.hypha.cli.internal.run.workers;

import dev.hypha.core.internal.children.ProcessSessions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Describes commands that Ctrl-C does not reach. A terminal sends it to a whole group of processes, and those of a run
/// must outlast the program.
public final class OwnSession {
    private static final String SHELL = "/bin/sh";

    private OwnSession() {}

    public static boolean hasShell() {
        return Files.isExecutable(Path.of(SHELL));
    }

    /// A command without a terminal. SIGTERM still ends it.
    public static ProcessBuilder command(List<String> words) {
        List<String> prefix = ProcessSessions.commandPrefix();
        return prefix.isEmpty() ? ignoring("HUP INT QUIT", words) : new ProcessBuilder(join(prefix, words));
    }

    /// A command that keeps the terminal, on which a proxy may ask for a password.
    public static ProcessBuilder withTerminal(List<String> words) {
        return ignoring("HUP INT QUIT TERM", words);
    }

    /// A script without a terminal.
    public static ProcessBuilder shell(String script, List<String> arguments) {
        return command(join(List.of(SHELL, "-c", script, "sh"), arguments));
    }

    private static ProcessBuilder ignoring(String signals, List<String> words) {
        return new ProcessBuilder(
                hasShell() ? join(List.of(SHELL, "-c", "trap '' " + signals + "; exec \"$@\"", "sh"), words) : words);
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
