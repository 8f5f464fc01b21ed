package dev.hypha.stream;

import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs in JVMs whose heap is far too small for their input.
@Timeout(600)
@Tag("trial")
@Tag("long")
class HeapTrialTest {

    private static long liveMegabytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void blockedSink(String exact, @TempDir Path folder) throws Exception {
        run(JvmCommand.of(BlockedSink.class).options("-Xmx192m", "-Dexact=" + exact, "-Dfolder=" + folder));
    }

    @Test
    void distinctKeys() throws Exception {
        run(JvmCommand.of(DistinctKeys.class).options("-Xmx256m"));
    }

    private static void run(JvmCommand program) throws Exception {
        try (ChildJvm jvm = program.optimized()
                .options("-XX:+ExitOnOutOfMemoryError", "-Dhypha.trial=" + Trial.FULL)
                .start()) {
            System.out.println(jvm.endsWith(0));
        }
    }

    /// Checks that it gets the numbers from 0 in order, after it has been released.
    static final class BlockedSink implements TransactionalSink<View>, TransactionalSink.Transactions<View> {
        private final CountDownLatch released = new CountDownLatch(1);
        private final AtomicLong next = new AtomicLong();

        public static void main(String[] arguments) throws Exception {
            BlockedSink sink = new BlockedSink();
            String page = "x".repeat(200);
            StreamJob plan = StreamJob.of((in, out) -> in.events(
                                    "in", View.class, Generator.of(number -> View.of(page, number, 0)))
                            .to(out.sink("out", sink)))
                    .workers(1);
            Duration every = Duration.ofMillis(100);
            try (var store = FileCheckpointStore.open(Path.of(System.getProperty("folder")));
                    RunningStream job = (Boolean.getBoolean("exact")
                                    ? plan.exactlyOnce(store, every)
                                    : plan.atLeastOnce(store, every))
                            .start()) {
                Instant end = Instant.now().plusSeconds(Trial.size(0, 60));
                StreamProgress full = Eventually.await(
                        job::progress,
                        it -> it.explanation().toString().contains("The sink of the output 'out' limits the job"));
                do {
                    long before = job.progress().checkpoint();
                    Eventually.await(job::progress, it -> it.checkpoint() > before + 3);
                } while (Instant.now().isBefore(end));
                assertEquals(full.events(), job.progress().events());
                System.out.println("while the sink blocked: " + job.progress().checkpoint() + " checkpoints, "
                        + liveMegabytes() + " MB of heap");
                sink.released.countDown();
                Eventually.await(job::progress, it -> it.events() > full.events());
                job.pause();
                assertEquals(job.progress().events(), sink.next.get());
            }
        }

        @Override
        public Sink.Writer<View> open(Sink.Context<View> context) {
            return results -> publish(0, results);
        }

        @Override
        public TransactionalSink.Transactions<View> openTransactions(Sink.Context<View> context) {
            return this;
        }

        @Override
        public long published() {
            return 0;
        }

        @Override
        public void publish(long number, Iterable<View> results) throws InterruptedException {
            released.await();
            results.forEach(view -> assertEquals(next.getAndIncrement(), view.user()));
        }
    }

    /// Every event has a new key, in 1,000 windows.
    static final class DistinctKeys {
        private DistinctKeys() {}

        public static void main(String[] arguments) throws Exception {
            long keys = Trial.size(8_000_000, 100_000_000);
            LongAdder sum = new LongAdder();
            StreamProgram program = (in, out) -> in.events(
                            "in",
                            View.class,
                            Generator.of(number -> View.of("", number, number / (keys / 1000)))
                                    .limit(keys))
                    .timedBy(AT, Duration.ZERO)
                    .keyBy(USER)
                    .window(Windows.tumbling(Duration.ofSeconds(1)))
                    .count("n")
                    .map(Long.class, count -> count.key() * count.count())
                    .to(out.sink("out", _ -> results -> results.forEach(sum::add)));
            List<Long> heap = new ArrayList<>();
            try (RunningStream job = StreamJob.of(program).workers(2).start()) {
                while (heap.size() < 9) {
                    Eventually.await(job::progress, it -> it.events() > (heap.size() + 1) * keys / 10);
                    heap.add(liveMegabytes());
                }
                assertEquals(keys, job.join().published());
            }
            assertEquals(keys * (keys - 1) / 2, sum.sum());
            System.out.println("MB of heap after each tenth of " + keys + " keys: " + heap);
        }
    }
}
