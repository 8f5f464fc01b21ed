package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.core.internal.children.ProcessSessions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A command on this machine whose streams lead to a worker, such as `ssh`, or the worker itself.
///
/// @param process its output has both streams
/// @param feeder the process that takes its input, which may be the same
public record Carrier(Process process, Process feeder) {
    private static final String SHELL = "/bin/sh";

    /// A terminal sends these to the whole group of processes, and the farewell has yet to pass.
    private static final String IGNORE_SIGNALS = "trap '' HUP INT QUIT TERM; ";

    public static Carrier start(ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        return new Carrier(process, process);
    }

    /// Starts a command that Ctrl-C does not reach, so that no call fails while the program can still see that.
    static Carrier startApart(ProcessBuilder command) throws IOException {
        List<String> prefix = ProcessSessions.commandPrefix();
        if (prefix.isEmpty() && Files.isExecutable(Path.of(SHELL))) {
            prefix = List.of(SHELL, "-c", "trap '' HUP INT; exec \"$@\"", "sh");
        }
        command.command().addAll(0, prefix);
        return start(command);
    }

    /// Starts a command whose input ends with [Note#FAREWELL], even if this JVM is killed. Otherwise a host cannot
    /// tell the program's end from a broken link. Windows has no shell to say it.
    public static Carrier startWithFarewell(List<String> command) throws IOException {
        if (!Files.isExecutable(Path.of(SHELL))) {
            return start(new ProcessBuilder(command));
        }
        ProcessBuilder farewell = new ProcessBuilder(
                SHELL, "-c", IGNORE_SIGNALS + "cat; printf '\\n%s\\n' \"$1\"", "sh", Note.FAREWELL.line());
        ProcessBuilder carrier = new ProcessBuilder(SHELL, "-c", IGNORE_SIGNALS + "exec \"$@\"", "sh");
        carrier.command().addAll(command);
        List<Process> both = ProcessBuilder.startPipeline(
                List.of(farewell.redirectError(ProcessBuilder.Redirect.DISCARD), carrier.redirectErrorStream(true)));
        return new Carrier(both.getLast(), both.getFirst());
    }

    /// Kills the command and its proxies. The input is closed last, so that no farewell gets through.
    public void kill() {
        List<ProcessHandle> proxies = process.isAlive() ? process.descendants().toList() : List.of();
        process.toHandle().destroyForcibly();
        proxies.forEach(ProcessHandle::destroyForcibly);
        // A shared SSH connection hands the streams to its master, which would still pass a farewell on.
        feeder.toHandle().destroyForcibly();
        closeInput();
    }

    public OutputStream input() {
        return feeder.getOutputStream();
    }

    void closeInput() {
        try {
            input().close();
        } catch (IOException e) {
            // It has ended already.
        }
    }
}
