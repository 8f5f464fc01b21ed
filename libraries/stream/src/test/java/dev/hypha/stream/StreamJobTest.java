package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.stream.ViewColumns.USER;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.coordination.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a job in this process refuses, reports and explains.
@Timeout(120)
class StreamJobTest {
    private static final Windows<Window> SECONDS = Windows.tumbling(Duration.ofSeconds(1));

    private final MemorySink sink = new MemorySink();

    @Event
    record Wide(
            Optional<String> homePage,
            Map<String, List<Long>> tags,
            boolean flag,
            int small,
            double price,
            Thread owner) {}

    private StreamJob job(Function<EventStream<View>, EventStream<?>> steps) {
        return StreamJob.of((in, out) -> steps.apply(in.events(
                                "in",
                                View.class,
                                Generator.of(number -> View.of(number % 10 == 0 ? "/" + number : "/home", number, 0))))
                        .to(out.sink("out")))
                .sink("out", sink)
                .workers(2);
    }

    private static void assertFails(String message, StreamJob job) {
        assertHas(assertThrows(StreamException.class, () -> job.start().join()), message);
    }

    private static void assertExplains(String sentence, StreamJob plan) throws Exception {
        try (RunningStream job = plan.start()) {
            Eventually.await(() -> job.progress().explanation().toString(), text -> text.contains(sentence));
        }
    }

    private static <T> T slowly(T value) {
        LockSupport.parkNanos(1000);
        return value;
    }

    @Test
    void mistakesNameTheirRemedy() {
        assertFails(
                "'n' needs the times of its events; call timedBy",
                job(views -> views.keyBy(PAGE).window(SECONDS).count("n")));
        assertFails("is timed twice", job(views -> views.timedByArrival().timedByArrival()));
        assertFails(
                "already has the state 'n'",
                job(views -> views.timedByArrival()
                        .keyBy(PAGE)
                        .window(SECONDS)
                        .count("n")
                        .keyBy(String.class, Count::key)
                        .window(SECONDS)
                        .count("n")));
        assertFails(
                "the sink 'typo' matches no output of the program, which has [out]",
                job(views -> views).sink("typo", sink));
        assertFails("Wide.owner has the type java.lang.Thread", job(views -> views.map(Wide.class, _ -> null)));
        assertFails(
                "key is a Map",
                job(views -> views.map(Wide.class, _ -> null)
                        .timedByArrival()
                        .keyBy(WideColumns.TAGS)
                        .window(SECONDS)
                        .count("n")));
        assertFails(
                "HYP-STREAM-002 the sink of the output 'out' has no transactions",
                job(views -> views)
                        .sink("out", _ -> _ -> {})
                        .exactlyOnce(new MemoryCheckpointStore(), Duration.ofSeconds(1)));
        assertEquals("homePage", WideColumns.HOME_PAGE.name());
    }

    @Test
    void aFailureNamesItsStepAndLine() {
        assertFails(
                "step 1 (map) threw java.lang.ArithmeticException: / by zero at dev.hypha.stream.StreamJobTest",
                job(views -> views.map(Long.class, view -> 1 / view.user())));
        assertFails(
                "the key of an event is null",
                job(views -> views.timedByArrival()
                        .keyBy(String.class, _ -> null)
                        .window(SECONDS)
                        .count("n")));
        assertFails("check its unit", job(views -> views.timedByMillis(_ -> 1_800_000_000_000_000L, Duration.ZERO)));
        assertFails(
                "exceeds 64 bits",
                job(views -> views.timedByArrival().keyBy(PAGE).window(SECONDS).sum("n", _ -> Long.MAX_VALUE)));
    }

    @Test
    void lossesWithoutProgressEndTheJob() {
        try (var job = StreamSimulation.of(
                (in, out) -> in.events("in", Long.class).to(out.sink("out")), 1, Delivery.AT_LEAST_ONCE, () -> {
                    throw new IOException("no disk");
                })) {
            assertHas(assertThrows(StreamException.class, job::run), "20 times in a row without progress");
        }
    }

    @Test
    void aSlowJobNamesItsInputOrItsFrequentKey() throws Exception {
        assertExplains(
                "reading the input 'in' takes",
                job(views -> views.filter(_ -> false))
                        .source("in", Generator.of(number -> slowly(View.of("", number, 0)))));
        assertExplains(
                "% of its events have the key '/home'",
                job(views -> views.keyBy(PAGE)
                        .process(
                                "n",
                                Long.class,
                                Long.class,
                                (view, context) -> context.update(view.user() % 20 == 1 ? slowly(1L) : 0L))));
    }

    @Test
    void aFailingSinkIsNamedAndTriedAgain() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        Sink<Object> flaky = context -> {
            if (isDown.get()) {
                throw new IOException("connection refused");
            }
            return sink.open(context);
        };
        try (RunningStream job = job(views -> views)
                .source("in", Generator.of(number -> View.of("", number, 0)).limit(10))
                .sink("out", flaky)
                .start()) {
            Eventually.await(
                    job::progress, it -> it.explanation().toString().contains("output 'out': connection refused"));
            isDown.set(false);
            assertEquals(0, job.join().recoveries());
        }
        assertEquals(10, sink.received().size());
    }

    @Test
    void columnsGiveTheSameResultsAsObjects() throws Exception {
        Generator<View> columns = Generator.ofColumns((first, rows, into) -> {
            for (int row = 0; row < rows; row++) {
                into.values(PAGE).set(row, "/" + (first + row) % 7);
                into.longs(USER)[row] = first + row;
                into.millis(AT)[row] = first + row;
            }
        });
        StreamJob job = job(views -> {
            var window = views.timedBy(AT, Duration.ZERO).keyBy(PAGE).window(SECONDS);
            return window.average("a", USER)
                    .union(window.maxOfDoubles("b", view -> (double) view.at().toEpochMilli()));
        });
        job.source("in", columns.limit(10_000)).start().join();
        MemorySink plain = new MemorySink();
        job.source(
                        "in",
                        Generator.of(number -> new View("/" + number % 7, number, Instant.ofEpochMilli(number)))
                                .limit(10_000))
                .sink("out", plain)
                .start()
                .join();
        assertEquals(140, plain.received().size());
        assertSameBag(plain.received(), sink.received(), "");
    }
}
