package dev.hypha.bench.endurance;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What this JVM and a folder use.
final class Resources {
    private static final double MB = 1e6;

    private final Path folder;
    private final Growth heap = new Growth("MB of live heap", 2);
    private final Growth threads = new Growth("threads", 2);
    private final Growth descriptors = new Growth("descriptors", 2);
    private final Growth disk = new Growth("MB on disk", 1);

    Resources(Path folder) {
        this.folder = folder;
    }

    /// Takes a sample of each, and describes it.
    String sample() {
        System.gc();
        heap.add((double)
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                / MB);
        threads.add(ManagementFactory.getThreadMXBean().getThreadCount());
        descriptors.add(
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? (double) unix.getOpenFileDescriptorCount()
                        : 0);
        disk.add((double) bytes(folder.toFile()) / MB);
        return all().stream().map(Growth::latest).collect(Collectors.joining(", "));
    }

    /// `File` takes an entry that has just been deleted for an empty one, where `Files.walk` would fail. Each entry
    /// counts as a block, so that empty ones show too.
    private static long bytes(File entry) {
        File[] children = entry.listFiles();
        return 4096
                + (children == null
                        ? entry.length()
                        : Stream.of(children).mapToLong(Resources::bytes).sum());
    }

    List<Growth> all() {
        return List.of(heap, threads, descriptors, disk);
    }
}
