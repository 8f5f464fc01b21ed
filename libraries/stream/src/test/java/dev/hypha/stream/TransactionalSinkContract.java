package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.stream.spi.TransactionalSink.Transactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What every sink that delivers exactly once must do. Each test needs an empty destination.
@Timeout(120)
public abstract class TransactionalSinkContract {
    private static final List<View> FIRST = List.of(View.of("/a", 1, 1), View.of("'\"; --\n\\ ü😀", Long.MIN_VALUE, 2));
    private static final List<View> SECOND = List.of(View.of("/b", 2, 3));

    private final String history = "contract." + UUID.randomUUID();

    /// A sink to the destination of the current test.
    protected abstract TransactionalSink<View> sink() throws Exception;

    /// All that a reader of the destination sees.
    protected abstract List<View> visible() throws Exception;

    protected final Sink.Context<View> context(int lane) {
        return new Sink.Context<>(history + ".out." + lane, DataType.of(View.class), Optional.empty());
    }

    private Transactions<View> open(int lane) throws Exception {
        return sink().openTransactions(context(lane));
    }

    /// Publishes as a worker does: again with a new writer after each failure.
    private boolean publish(int lane, long number, Iterable<View> results) throws Exception {
        while (true) {
            try (Transactions<View> writer = open(lane)) {
                writer.publish(number, results);
                return true;
            } catch (IOException e) {
                Thread.sleep(ThreadLocalRandom.current().nextInt(500));
            }
        }
    }

    @Test
    void aNumberIsPublishedOnceByAnyWriter() throws Exception {
        try (Transactions<View> writer = open(0)) {
            assertEquals(0, writer.published());
            writer.publish(3, FIRST);
            writer.publish(3, FIRST);
            writer.publish(10, SECOND);
        }
        publish(0, 3, FIRST);
        publish(0, 10, SECOND);
        try (Transactions<View> writer = open(0)) {
            assertEquals(10, writer.published());
        }
        assertSameBag(Stream.concat(FIRST.stream(), SECOND.stream()).toList(), visible(), "");
    }

    @Test
    void lanesHaveTheirOwnMarkers() throws Exception {
        publish(11, 5, FIRST);
        publish(1, 2, SECOND);
        assertEquals(3, visible().size());
    }

    @Test
    void aPublicationThatBreaksOffShowsNothing() throws Exception {
        Iterable<View> breaking = () -> IntStream.iterate(5000, left -> left - 1)
                .mapToObj(left -> View.of("/", 1 / left, 0))
                .iterator();
        assertThrows(ArithmeticException.class, () -> publish(0, 1, breaking));
        assertEquals(List.of(), visible());
        publish(0, 1, FIRST);
        assertSameBag(FIRST, visible(), "");
    }

    @Test
    void aWorkerThatWasTakenForLostPublishesNothingTwice() throws Exception {
        try (Transactions<View> stale = open(0)) {
            assertEquals(0, stale.published());
            publish(0, 1, FIRST);
            publish(0, 2, SECOND);
            try {
                stale.publish(1, FIRST);
            } catch (IOException fenced) {
                publish(0, 1, FIRST);
            }
        }
        assertEquals(3, visible().size());
    }

    @Test
    void twoWritersThatRacePublishOnce() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (long number : List.of(1L, 2L, 3L)) {
                for (Future<Boolean> each :
                        threads.invokeAll(Collections.<Callable<Boolean>>nCopies(2, () -> publish(0, number, FIRST)))) {
                    each.get();
                }
            }
        }
        assertEquals(6, visible().size());
    }

    @Test
    void atLeastOnceShowsResultsBeforeTheWriterCloses() throws Exception {
        for (int writers = 1; writers <= 2; writers++) {
            try (Sink.Writer<View> writer = sink().open(context(0))) {
                writer.write(FIRST);
                writer.write(SECOND);
                assertEquals(3 * writers, visible().size());
            }
        }
    }

    @Test
    void aJobThatLosesWorkersPublishesEachResultOnce() throws Exception {
        Set<Long> failing = ConcurrentHashMap.newKeySet();
        failing.addAll(List.of(700L, 1500L));
        Generator<View> views = Generator.of(number -> {
                    if (failing.remove(number)) {
                        throw new UncheckedIOException(new IOException("lost"));
                    }
                    return View.of("/", number, number);
                })
                .limit(2000)
                .perSecond(4000);
        try (var store = new MemoryCheckpointStore();
                RunningStream job = StreamJob.of(
                                (in, out) -> in.events("in", View.class, views).to(out.sink("out")))
                        .sink("out", sink())
                        .workers(2)
                        .exactlyOnce(store, Duration.ofMillis(50))
                        .start()) {
            assertEquals(2, job.join().recoveries());
        }
        assertSameBag(
                LongStream.range(0, 2000)
                        .mapToObj(number -> View.of("/", number, number))
                        .toList(),
                visible(),
                "");
    }
}
