package dev.hypha.core.internal.children;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;

/// Asks the operating system how much memory a process uses, since no option of a JVM limits native code. On Linux,
/// mapped files do not count: processes share them, and the system can take their pages back.
public final class ResidentMemory {
    private static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/status"));

    /// How often to ask: starting `ps` takes much longer than reading a file.
    public static final Duration PERIOD = Duration.ofMillis(HAS_PROC ? 20 : 250);

    private ResidentMemory() {}

    /// Returns 0 on Windows.
    public static long ofThisProcess() {
        return of(ProcessHandle.current().pid());
    }

    /// Returns 0 if the process has ended, and on Windows.
    static long of(long pid) {
        if (!HAS_PROC) {
            return bytesOf(byPs(pid));
        }
        String status = ProcFiles.read(pid, "status");
        return field(status, "\nRssAnon:")
                .orElseGet(() -> field(status, "\nVmRSS:").orElse(0));
    }

    /// The same, but a page that forked processes have in common is divided among them. It can take milliseconds.
    static long shareOf(long pid) {
        return field(ProcFiles.read(pid, "smaps_rollup"), "\nPss_Anon:").orElseGet(() -> of(pid));
    }

    private static OptionalLong field(String text, String name) {
        int line = text.indexOf(name);
        int unit = text.indexOf("kB", line);
        return line < 0 || unit < 0
                ? OptionalLong.empty()
                : OptionalLong.of(bytesOf(text.substring(line + name.length(), unit)));
    }

    private static long bytesOf(String kibibytes) {
        return kibibytes.isBlank() ? 0 : Long.parseLong(kibibytes.strip()) << 10;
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
