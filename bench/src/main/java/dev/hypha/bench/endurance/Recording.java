package dev.hypha.bench.endurance;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Writes metrics of this JVM, and so of all its nodes, as a CSV file each. `hypha bench alerts` and
/// `hypha alerts replay` read them.
final class Recording implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(200);

    private final Map<String, LongSupplier> metrics = new TreeMap<>();
    private final Map<String, StringBuilder> files = new TreeMap<>();
    private final Path folder;
    private final Thread thread;

    Recording(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        metrics.put("threads", threads::getThreadCount);
        metrics.put(
                "heap-bytes",
                () -> ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        metrics.put(
                "collection-millis",
                growthOf(() -> ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum()));
        if (threads instanceof com.sun.management.ThreadMXBean allocating) {
            metrics.put("allocated-bytes", growthOf(allocating::getTotalThreadAllocatedBytes));
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            metrics.put("processor-nanos", growthOf(system::getProcessCpuTime));
            metrics.put("descriptors", system::getOpenFileDescriptorCount);
        }
        thread = Thread.ofPlatform().daemon().name("recording").start(this::run);
    }

    private static LongSupplier growthOf(LongSupplier counter) {
        long[] last = {counter.getAsLong()};
        return () -> {
            long before = last[0];
            last[0] = counter.getAsLong();
            return last[0] - before;
        };
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                Instant now = Instant.now();
                metrics.forEach((name, metric) -> files.computeIfAbsent(name, _ -> new StringBuilder("time,value\n"))
                        .append(now + "," + metric.getAsLong() + "\n"));
            }
        } catch (InterruptedException e) {
            // the soak has ended
        }
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        for (Map.Entry<String, StringBuilder> file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey() + ".csv"), file.getValue());
        }
    }
}
