package dev.hypha.sql.duckdb.internal.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Asks the operating system how much memory a process uses. DuckDB's own limit does not cover all that it allocates.
final class ResidentMemory {
    private static final Path PS = Path.of("/bin/ps");
    private static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/status"));

    /// How often to ask: starting `ps` takes much longer than reading a file.
    static final Duration PERIOD = Duration.ofMillis(HAS_PROC ? 20 : 250);

    private static final Pattern RESIDENT = Pattern.compile("(?:VmRSS:|^)\\s*([0-9]+)");

    private ResidentMemory() {}

    /// Returns 0 if the process has ended, and on Windows.
    static long of(long pid) throws InterruptedException {
        try {
            Matcher kibibytes =
                    RESIDENT.matcher(HAS_PROC ? Files.readString(Path.of("/proc/" + pid + "/status")) : byPs(pid));
            return kibibytes.find() ? Long.parseLong(kibibytes.group(1)) << 10 : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    private static String byPs(long pid) throws IOException, InterruptedException {
        Process ps = new ProcessBuilder(PS.toString(), "-o", "rss=", "-p", Long.toString(pid)).start();
        try (InputStream out = ps.getInputStream()) {
            return new String(out.readAllBytes(), US_ASCII);
        } finally {
            ps.waitFor();
        }
    }
}
