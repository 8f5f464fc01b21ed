package dev.hypha.core.internal.callee;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.core.internal.scheduling.ProgramLoad;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Reads the [ProgramLoad] from the system. Not thread-safe.
public final class ChildPrograms {
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int SIGTERM = 15;

    private Map<Long, Long> nanosByPid = Map.of();
    private long lastNanos;

    /// Returns their state since the last reading.
    public ProgramLoad read() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long now = System.nanoTime();
        long elapsed = Math.max(1, now - lastNanos);
        Map<Long, Long> before = nanosByPid;
        lastNanos = now;
        nanosByPid = new HashMap<>();

        Map<Long, Long> childByPid = new HashMap<>();
        List<ProgramLoad.Program> programs = new ArrayList<>();
        long bytes = 0;
        for (ProcessHandle each : ProcessHandle.current().descendants().toList()) { // parents come first
            List<String> status = lines("/proc/" + each.pid() + "/status");
            long child = number(status, "PPid:").map(childByPid::get).orElse(each.pid());
            long nanos = each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
            double used = (double) Math.max(0, nanos - before.getOrDefault(each.pid(), 0L)) / elapsed;
            childByPid.put(each.pid(), child);
            nanosByPid.put(each.pid(), nanos);
            bytes += bytes(status, "RssAnon:").orElse(0L);
            programs.add(new ProgramLoad.Program(child, isRunnable(status), used));
        }
        return new ProgramLoad(
                programs,
                before.isEmpty() || elapsed > RECENT_NANOS,
                system.getCpuLoad() > ProgramLoad.BUSY,
                fitsAgain(bytes, system.getTotalMemorySize()));
    }

    /// Whether as much again as the programs have would fit. Only Linux says that.
    private static boolean fitsAgain(long programs, long total) {
        long inContainer =
                total - programs - bytes(lines("/proc/self/status"), "RssAnon:").orElse(0L);
        return programs
                < Math.min(
                        inContainer,
                        bytes(lines("/proc/meminfo"), "MemAvailable:").orElse(total));
    }

    /// Whether a process ignores SIGTERM. Only Linux says that.
    static boolean ignoresTermination(ProcessHandle process) {
        return lines("/proc/" + process.pid() + "/status").stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line ->
                        new BigInteger(line.substring("SigIgn:".length()).strip(), 16).testBit(SIGTERM - 1));
    }

    /// Unlike processor times, this also sees programs that end between two readings. Only Linux says it.
    private static boolean isRunnable(List<String> status) {
        return status.stream().anyMatch(line -> line.startsWith("State:\tR"));
    }

    private static Optional<Long> bytes(List<String> lines, String key) {
        return number(lines, key).map(kilobytes -> 1024 * kilobytes);
    }

    private static Optional<Long> number(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .map(line -> Long.parseLong(
                        line.substring(key.length()).replace("kB", "").strip()));
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return List.of(); // another system, or the process has ended
        }
    }
}
