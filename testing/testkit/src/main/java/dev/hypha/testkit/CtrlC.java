package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Interruptible;
import java.io.IOException;
import java.util.List;

/// Interrupts processes as Ctrl-C does.
public final class CtrlC {

    private CtrlC() {}

    /// Returns a command whose process can be interrupted. Shells start background jobs with SIGINT ignored, and
    /// all their child processes inherit this: so tests that run in the background need another command.
    ///
    /// @param command the program and its arguments
    /// @return the command to start
    /// @throws IOException if the settings of this process cannot be read
    public static List<String> enabledFor(List<String> command) throws IOException {
        return Interruptible.command(command);
    }

    /// Sends SIGINT.
    ///
    /// @param process the process to interrupt
    /// @throws IOException if the signal cannot be sent
    /// @throws InterruptedException if interrupted
    public static void press(Process process) throws IOException, InterruptedException {
        Process signal = new ProcessBuilder("kill", "-INT", Long.toString(process.pid()))
                .inheritIO()
                .start();
        assertEquals(0, signal.waitFor());
    }
}
