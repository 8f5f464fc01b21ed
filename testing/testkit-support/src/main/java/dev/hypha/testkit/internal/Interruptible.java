package dev.hypha.testkit.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Makes commands whose processes SIGINT can end. Shells start background jobs with that signal ignored, and all their
/// child processes inherit this.
public final class Interruptible {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String IGNORED = "SigIgn:";
    private static final long SIGINT = 1L << 1;

    private Interruptible() {}

    /// Returns the command to start in place of the given one.
    public static List<String> command(List<String> command) throws IOException {
        List<String> enabled = new ArrayList<>(isIgnored() ? List.of("env", "--default-signal=INT") : List.of());
        enabled.addAll(command);
        return enabled;
    }

    private static boolean isIgnored() throws IOException {
        if (!Files.exists(STATUS)) {
            return false;
        }
        return Files.readAllLines(STATUS).stream()
                .filter(line -> line.startsWith(IGNORED))
                .mapToLong(line ->
                        Long.parseUnsignedLong(line.substring(IGNORED.length()).strip(), 16))
                .anyMatch(signals -> (signals & SIGINT) != 0);
    }
}
