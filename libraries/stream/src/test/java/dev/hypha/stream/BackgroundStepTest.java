package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.testkit.coordination.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class BackgroundStepTest {
    private static final Windows<Window> TEN_SECONDS = Windows.tumbling(ofSeconds(10));

    /// The number of an event within its page.
    record Numbered(View view, long number) {}

    private static EventStream<View> views(Inputs in) {
        return in.events("in", View.class).neverLeftOut().timedBy(AT, Duration.ZERO);
    }

    private static void number(View view, BackgroundFunction.Context<String, Long, Numbered> context) {
        long number = context.state().orElse(0L) + 1;
        context.update(number);
        context.emit(new Numbered(view, number));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void throughLossesEachEventCountsOnceInOrderAndLaterWindowsWaitForIt(long seed) {
        StreamProgram program = (in, out) -> {
            var numbered = views(in)
                    .keyBy(PAGE)
                    .processInBackground("number", Long.class, Numbered.class, BackgroundStepTest::number);
            numbered.to(out.sink("numbered"));
            numbered.keyBy(String.class, _ -> "all")
                    .window(TEN_SECONDS)
                    .failOnLate()
                    .count("n")
                    .to(out.sink("counts"));
        };
        Random random = new Random(seed);
        List<Numbered> expected = new ArrayList<>();
        Map<String, Long> numbers = new HashMap<>();
        try (var job = StreamSimulation.of(program, seed)) {
            for (int second = 0; second < 200; second++) {
                View view = View.of("/" + random.nextInt(20), 0, second);
                expected.add(new Numbered(view, numbers.merge(view.page(), 1L, Long::sum)));
                job.send("in", view);
                switch (random.nextInt(40)) {
                    case 0 -> job.loseWorker();
                    case 1 -> job.loseDriver();
                    default -> {}
                }
            }
            job.finish();

            assertSameBag(expected, job.received("numbered"), "");
            assertSameBag(
                    LongStream.range(0, 20)
                            .mapToObj(each -> new Count<>("all", Window.of(each * 10_000, each * 10_000 + 10_000), 10))
                            .toList(),
                    job.received("counts"),
                    "");
        }
    }

    @Test
    void aStepKeepsItsStateWhenItMovesToTheBackground() {
        StreamProgram before = (in, out) -> views(in)
                .keyBy(PAGE)
                .process("number", Long.class, Numbered.class, (_, context) -> context.update(41L))
                .to(out.sink("out"));
        try (var job = StreamSimulation.of(before, 1)) {
            job.send("in", View.of("/", 0, 1));
            job.upgrade((in, out) -> views(in)
                    .keyBy(PAGE)
                    .processInBackground("number", Long.class, Numbered.class, BackgroundStepTest::number)
                    .to(out.sink("out")));
            job.send("in", View.of("/", 0, 2));
            job.run();

            assertEquals(List.of(new Numbered(View.of("/", 0, 2), 42)), job.received("out"));
        }
    }

    private static StreamJob job(long events, BackgroundFunction<String, View, Long, Numbered> function) {
        return StreamJob.of((in, out) -> views(in)
                        .keyBy(PAGE)
                        .processInBackground("slow", Long.class, Numbered.class, function)
                        .to(out.sink("out")))
                .source("in", Generator.of(number -> View.of("/", 0, number)).limit(events))
                .sink("out", new MemorySink())
                .workers(1)
                .exactlyOnce(new MemoryCheckpointStore(), Duration.ofMillis(20));
    }

    @Test
    void whileTheFunctionWorksTheJobReadsAndStoresCheckpoints() throws Exception {
        CountDownLatch mayReturn = new CountDownLatch(1);
        try (RunningStream job = job(5000, (view, context) -> {
                    mayReturn.await();
                    number(view, context);
                })
                .start()) {
            long first =
                    Eventually.await(job::progress, it -> it.events() == 5000).checkpoint();
            StreamProgress waiting = Eventually.await(job::progress, it -> it.checkpoint() > first + 2);
            assertEquals(0, waiting.published());
            assertHas(waiting.explanation(), "its function is still working in the background");

            mayReturn.countDown();
            assertEquals(5000, job.join().published());
        }
    }

    @Test
    void readingPausesWhenTooManyEventsWait() throws Exception {
        try (RunningStream job =
                job(Long.MAX_VALUE, (_, _) -> new CountDownLatch(1).await()).start()) {
            StreamProgress paused = Eventually.await(
                    job::progress, it -> it.explanation().toString().contains("so reading pauses"));

            assertEquals(
                    paused.events(),
                    Eventually.await(job::progress, it -> it.rounds() > paused.rounds() + 5)
                            .events());
        }
    }

    @Test
    void aFailureOfInputOrOutputIsRepeatedAndAnyOtherEndsTheJob() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        StreamProgress done = job(3, (view, context) -> {
                    if (view.at().getEpochSecond() == 1 && isDown.getAndSet(false)) {
                        throw new IOException("no answer");
                    }
                    number(view, context);
                })
                .start()
                .join();
        assertEquals(List.of(3L, 1L), List.of(done.published(), done.recoveries()));

        StreamJob failing = job(1, (view, context) -> context.update(1 / view.user()));
        assertHas(
                assertThrows(StreamException.class, () -> failing.start().join()),
                "state 'slow' threw java.lang.ArithmeticException");
    }
}
