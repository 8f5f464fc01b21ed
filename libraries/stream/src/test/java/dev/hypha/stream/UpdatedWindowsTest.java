package dev.hypha.stream;

import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.internal.state.MemoryState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpdatedWindowsTest {
    private static final Window MINUTE = Window.of(0, 60_000);

    private static WindowedStream<String, View, Window> byPage(Inputs in, Windows<Window> windows) {
        return in.events("in", View.class)
                .neverLeftOut()
                .timedBy(AT, Duration.ZERO)
                .keyBy(PAGE)
                .window(windows);
    }

    @Test
    void aWindowGivesRunningResultsThenItsResultAndThenCorrections() {
        StreamProgram program = (in, out) -> byPage(in, Windows.tumbling(ofSeconds(60)))
                .lateTo(out.sink("late"))
                .updatedEvery(ofSeconds(10))
                .correctedFor(ofSeconds(30))
                .count("n")
                .filter(update -> update.key().equals("/a"))
                .to(out.sink("out"));
        try (var job = StreamSimulation.of(program, 1)) {
            job.send("in", View.of("/a", 1, 1));
            job.send("in", View.of("/a", 1, 2));
            job.advance(ofSeconds(9));
            assertEquals(List.of(), job.received("out"));
            job.advance(ofSeconds(1));
            job.advance(ofSeconds(60)); // nothing has changed
            job.send("in", View.of("/a", 1, 3));
            job.loseWorker();
            job.advance(ofSeconds(10));
            for (View view :
                    List.of(View.of("/b", 1, 60), View.of("/a", 1, 4), View.of("/b", 1, 90), View.of("/a", 1, 5))) {
                job.send("in", view);
                job.run();
            }
            job.finish();

            assertEquals(
                    List.of(
                            new Update<>("/a", MINUTE, 2L, 1, false),
                            new Update<>("/a", MINUTE, 3L, 2, false),
                            new Update<>("/a", MINUTE, 3L, 3, true),
                            new Update<>("/a", MINUTE, 4L, 4, true)),
                    job.received("out"));
            assertEquals(List.of(new Late<>(View.of("/a", 1, 5), MINUTE)), job.received("late"));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void throughLossesTheLastUpdateOfEachSlidingWindowHasAllItsEvents(long seed) {
        StreamProgram program = (in, out) -> in.events("in", View.class)
                .neverLeftOut()
                .timedBy(AT, Duration.ZERO)
                .keyBy(ViewColumns.USER)
                .window(Windows.sliding(ofSeconds(30), ofSeconds(10)))
                .failOnLate()
                .correctedFor(ofSeconds(40))
                .updatedEvery(ofSeconds(1))
                .aggregate("n", Aggregate.count())
                .to(out.sink("out"));
        Random random = new Random(seed);
        Map<List<Object>, Object> expected = new HashMap<>();
        try (var job = StreamSimulation.of(program, seed)) {
            for (int second = 100; second < 300; second++) {
                long at = (long) second - random.nextInt(40);
                View view = View.of("", random.nextInt(5), at);
                for (long start = at / 10 * 10; start > at - 30; start -= 10) {
                    expected.merge(
                            List.of(view.user(), Window.of(start * 1000, start * 1000 + 30_000)),
                            1L,
                            (sum, _) -> (Long) sum + 1);
                }
                job.send("in", view);
                switch (random.nextInt(20)) {
                    case 0 -> job.loseWorker();
                    case 1, 2 -> job.advance(ofSeconds(1));
                    default -> {}
                }
            }
            job.finish();

            Map<List<Object>, Update<?, ?, ?>> last = new HashMap<>();
            for (Object result : job.received("out")) {
                Update<?, ?, ?> update = (Update<?, ?, ?>) result;
                Update<?, ?, ?> before = last.put(List.of(update.key(), update.window()), update);
                assertEquals(before == null ? 1 : before.revision() + 1, update.revision());
            }
            assertTrue(last.values().stream().allMatch(Update::closed));
            assertEquals(
                    expected,
                    last.entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, each -> each.getValue().value())));
        }
    }

    @Test
    void aWindowLeavesNoStateBehind() {
        List<MemoryState> states = new ArrayList<>();
        StreamProgram program = (in, out) -> byPage(in, Windows.tumbling(ofSeconds(60)))
                .updatedEvery(ofSeconds(1))
                .correctedFor(ofSeconds(1))
                .sum("n", View::user)
                .to(out.sink("out"));
        try (var job = StreamSimulation.of(program, 1, Delivery.EXACTLY_ONCE, () -> {
            states.add(new MemoryState());
            return states.getLast();
        })) {
            job.send("in", View.of("/a", 7, 1));
            job.advance(ofSeconds(1));
            job.finish();

            assertEquals(
                    new Update<>("/a", MINUTE, 7L, 2, true), job.received("out").getLast());
            states.forEach(state ->
                    assertEquals(Optional.empty(), state.first(new byte[0], new byte[] {-1, -1, -1, -1, -1})));
        }
    }

    @Test
    void sessionsAndFurtherWindowsAreRefused() {
        StreamProgram sessions = (in, _) -> byPage(in, Windows.sessions(ofSeconds(1)))
                .updatedEvery(ofSeconds(1))
                .count("n");
        StreamProgram twice = (in, _) -> byPage(in, Windows.tumbling(ofSeconds(1)))
                .updatedEvery(ofSeconds(1))
                .count("n")
                .keyBy(String.class, Update::key)
                .window(Windows.tumbling(ofSeconds(1)))
                .count("m");

        assertHas(
                assertThrows(StreamException.class, () -> StreamSimulation.of(sessions, 1)), "cannot update sessions");
        assertHas(
                assertThrows(StreamException.class, () -> StreamSimulation.of(twice, 1)),
                "running results have no times");
    }
}
