package dev.hypha.core.internal.children;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Asks the operating system how much memory a process uses, since no option of a JVM limits native code. On Linux,
/// mapped files do not count: processes share them, and the system can take their pages back.
public final class ResidentMemory {
    private static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/status"));

    /// How often to ask: starting `ps` takes much longer than reading a file.
    public static final Duration PERIOD = Duration.ofMillis(HAS_PROC ? 20 : 250);

    private ResidentMemory() {}

    /// Returns 0 if the process has ended, and on Windows.
    static long of(long pid) {
        String kibibytes = (HAS_PROC ? byProc(pid) : byPs(pid)).strip();
        return kibibytes.isEmpty() ? 0 : Long.parseLong(kibibytes) << 10;
    }

    private static String byProc(long pid) {
        String status = ProcFiles.read(pid, "status");
        int line = status.indexOf(status.contains("\nRssAnon:") ? "\nRssAnon:" : "\nVmRSS:");
        int unit = status.indexOf("kB", line);
        return line < 0 || unit < 0 ? "" : status.substring(status.indexOf(':', line) + 1, unit);
    }

    private static String byPs(long pid) {
        try (InputStream out = new ProcessBuilder("/bin/ps", "-o", "rss=", "-p", Long.toString(pid))
                .start()
                .getInputStream()) {
            return new String(out.readAllBytes(), US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }
}
