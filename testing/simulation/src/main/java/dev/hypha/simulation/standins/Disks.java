package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A real folder for each process of a seed, and the threads that move files. Nothing exists before its first use.
public final class Disks {
    private @Nullable Path top;

    private Disks() {}

    private static Disks ofSeed() {
        return Scheduler.current().state(Disks.class, Disks::new);
    }

    @Replaces(LocalDisk.class)
    public static Path defaultFolder() {
        Disks disks = ofSeed();
        try {
            if (disks.top == null) {
                disks.top = Files.createTempDirectory("hypha-seed-");
            }
            return Files.createDirectories(
                    disks.top.resolve(Scheduler.current().thread().process()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Replaces(IdleThreads.class)
    public static ScheduledExecutorService serial(String name) {
        return SerialExecutor.thatMayWait(
                Thread.ofPlatform().daemon().name(name).factory());
    }

    /// Counts the entries in some of the temporary folders of a process, apart from their locks.
    public static long filesOf(String process, String prefix) {
        @Nullable Path top = ofSeed().top;
        if (top == null || !Files.exists(top.resolve(process))) {
            return 0;
        }
        try (Stream<Path> all = Files.walk(top.resolve(process), 2)) {
            return all.filter(each -> NodeFolder.isTemporary(Objects.requireNonNull(each.getParent()), prefix)
                            && !each.endsWith("lock"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes the folders of the seed.
    public static void delete() {
        Optional.ofNullable(ofSeed().top).ifPresent(TemporaryFolder::delete);
    }
}
