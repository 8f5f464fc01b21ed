package dev.hypha.core.internal.callee;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.core.internal.scheduling.Readings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Reads whether the machine, or the container, has room for more child processes of this JVM. Not thread-safe.
public final class ChildPrograms {
    private static final double BUSY = 0.85;

    /// Programs that use less of a processor are not why the machine is busy.
    private static final double IDLE = 0.05;

    /// So a short lull between two programs seldom raises a limit.
    private static final long FULL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int processors;
    private Map<Long, Long> nanosByPid = Map.of();
    private long lastNanos;
    private Readings.Programs last = Readings.Programs.HAVE_ROOM;

    public ChildPrograms(int processors) {
        this.processors = processors;
    }

    /// Returns their state since the last reading.
    public Readings.Programs read() {
        if (last == Readings.Programs.HAVE_ROOM
                || last == Readings.Programs.EXCEED_PROCESSORS
                || System.nanoTime() - lastNanos >= FULL_PAUSE_NANOS) {
            last = measure();
        }
        return last;
    }

    private Readings.Programs measure() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long now = System.nanoTime();
        boolean isFirst = nanosByPid.isEmpty() || now - lastNanos > TimeUnit.SECONDS.toNanos(2);
        double used = (double) processorNanos() / Math.max(1, now - lastNanos);
        boolean isBusy = system.getCpuLoad() > BUSY;
        lastNanos = now;
        long runnable =
                nanosByPid.keySet().stream().filter(ChildPrograms::isRunnable).count();
        if (runnable > processors && 2 * runnable >= nanosByPid.size()) { // else most wait, and a few begin
            return Readings.Programs.EXCEED_PROCESSORS;
        }
        if (isFirst || runnable >= processors || used > BUSY * processors || (isBusy && used > IDLE)) {
            return Readings.Programs.USE_ALL_PROCESSORS;
        }
        return hasMemory(system.getTotalMemorySize()) ? Readings.Programs.HAVE_ROOM : Readings.Programs.USE_ALL_MEMORY;
    }

    private long processorNanos() {
        Map<Long, Long> before = nanosByPid;
        nanosByPid = ProcessHandle.current()
                .descendants()
                .collect(Collectors.toMap(
                        ProcessHandle::pid,
                        each -> each.info()
                                .totalCpuDuration()
                                .orElse(Duration.ZERO)
                                .toNanos(),
                        Math::max));
        return nanosByPid.entrySet().stream()
                .mapToLong(each -> Math.max(0, each.getValue() - before.getOrDefault(each.getKey(), 0L)))
                .sum();
    }

    /// Whether as much again as the programs have would fit. Only Linux says that.
    private boolean hasMemory(long total) {
        long programs = nanosByPid.keySet().stream()
                .mapToLong(pid -> bytes("/proc/" + pid + "/status", "RssAnon:").orElse(0L))
                .sum();
        long inContainer =
                total - programs - bytes("/proc/self/status", "RssAnon:").orElse(0L);
        return programs
                < Math.min(inContainer, bytes("/proc/meminfo", "MemAvailable:").orElse(total));
    }

    /// Unlike processor times, this also sees programs that end between two readings. Only Linux says it.
    private static boolean isRunnable(long pid) {
        return line("/proc/" + pid + "/status", "State:\tR").isPresent();
    }

    private static Optional<Long> bytes(String file, String key) {
        return line(file, key).map(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")));
    }

    private static Optional<String> line(String file, String start) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(start))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty(); // another system, or the process has ended
        }
    }
}
