package dev.hypha.stream.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.Count;
import dev.hypha.stream.Days;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// One window whose keys alone are larger than the heap. A worker is lost while it closes.
@Timeout(900)
@EnabledIfSystemProperty(named = Trial.PROPERTY, matches = "true", disabledReason = "only ./hypha trial runs it")
@Tag("trial")
@Tag("process")
class LargeWindowTrialTest {
    private static final long KEYS = 10_000_000;

    @Test
    void largeWindow(@TempDir Path folder) throws Exception {
        try (ChildJvm jvm = JvmCommand.of(LargeWindowTrialTest.class)
                .optimized()
                .options("-Xmx384m", "-XX:+ExitOnOutOfMemoryError", "-Dfolder=" + folder)
                .start()) {
            System.out.println(jvm.endsWith(0));
        }
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(System.getProperty("folder"));
        AtomicLong fired = new AtomicLong();
        MemorySink sink = new MemorySink();
        StreamProgram program = (in, out) -> in.events(
                        "in",
                        View.class,
                        Generator.of(number -> View.of("/".repeat(60) + number % KEYS, 0, 0))
                                .limit(2 * KEYS))
                .timedBy(View::at, Duration.ZERO)
                .keyBy(String.class, View::page)
                .window(Days.in(ZoneOffset.UTC))
                .count("views")
                .keyBy(Long.class, count -> {
                    if (fired.incrementAndGet() == KEYS * 3 / 4) {
                        throw new UncheckedIOException(new IOException("lost"));
                    }
                    return count.count();
                })
                .window(Days.in(ZoneOffset.UTC))
                .count("pages-by-views")
                .to(out.sink("out"));
        try (var store = FileCheckpointStore.open(folder.resolve("checkpoints"))) {
            StreamProgress end = StreamJob.of(program)
                    .sink("out", sink)
                    .workers(2)
                    .state(RocksState.in(folder))
                    .exactlyOnce(store, Duration.ofSeconds(1))
                    .start()
                    .join();
            System.out.println(end.line());
            assertEquals(1, end.recoveries());
        }
        assertEquals(List.of(new Count<>(2L, LocalDate.EPOCH, KEYS)), sink.received());
    }
}
