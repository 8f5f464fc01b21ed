package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Steps with state give each result the value that it had when it was made.
class ValuesOfStepsTest {
    private static final Windows<Window> MINUTES = Windows.tumbling(ofSeconds(60));

    record Users(Set<Long> ids) {}

    private static <R> List<Object> results(Function<KeyedStream<String, View>, EventStream<R>> step, View... views) {
        try (var job = StreamSimulation.of(
                (in, out) -> step.apply(in.events("in", View.class)
                                .timedBy(AT, ofSeconds(60))
                                .keyBy(PAGE))
                        .to(out.sink("out")),
                1)) {
            Stream.of(views).forEach(view -> job.send("in", view));
            job.finish();
            return job.received("out");
        }
    }

    @Test
    void eachKeyHasItsOwnCopyOfTheEmptyAccumulator() {
        Aggregate<View, Users, Users> users = Aggregate.of(
                Users.class,
                new Users(new HashSet<>()),
                (all, view) -> {
                    all.ids.add(view.user());
                    return all;
                },
                (all, more) -> {
                    all.ids.addAll(more.ids);
                    return all;
                });
        assertSameBag(
                List.of(new Users(Set.of(1L)), new Users(Set.of(2L))),
                results(
                        views -> views.window(MINUTES).aggregate("users", users).map(Users.class, Result::value),
                        View.of("/a", 1, 1),
                        View.of("/b", 2, 1)),
                "");
    }

    @Test
    void anEmittedStateDoesNotChangeAfterwards() {
        ProcessFunction<String, View, Users, Users> seen = (view, context) -> {
            Users users = context.state().orElseGet(() -> new Users(new HashSet<>()));
            users.ids.add(view.user());
            context.update(users);
            context.emit(users);
        };
        assertEquals(
                List.of(1, 2, 3, 4, 5, 6, 7, 8, 9),
                results(
                        views -> views.process("seen", Users.class, Users.class, seen)
                                .map(Integer.class, users -> users.ids.size()),
                        IntStream.range(0, 9)
                                .mapToObj(user -> View.of("/", user, 1))
                                .toArray(View[]::new)));
    }

    @Test
    void theLastPossibleTimerFiresAtTheEndAndItsResultEntersAWindow() {
        for (Instant last : List.of(Instant.ofEpochMilli(Long.MAX_VALUE), Instant.MAX)) {
            ProcessFunction<String, View, Long, String> total = new ProcessFunction<>() {
                @Override
                public void onEvent(View view, Context<String, Long, String> context) {
                    context.setTimer(last);
                }

                @Override
                public void onTimer(Context<String, Long, String> context) {
                    context.emit(context.key());
                }
            };
            assertEquals(
                    List.of("/"),
                    results(
                            views -> views.process("total", Long.class, String.class, total)
                                    .keyBy(String.class, page -> page)
                                    .window(MINUTES)
                                    .count("n")
                                    .map(String.class, Count::key),
                            View.of("/", 1, 1)));
        }
    }

    @Test
    void halfAnEmojiStaysWhatItIs() {
        List<String> pages = List.of("a\ud83d", "a?", "\ude00\ud83d\ude00\ufffd");
        assertSameBag(
                pages,
                results(
                        views -> views.window(MINUTES).count("n").map(String.class, Count::key),
                        pages.stream().map(page -> View.of(page, 1, 1)).toArray(View[]::new)),
                "");
    }

    @Test
    void anOverflowNamesItsKeyAndTime() {
        for (Windows<Window> windows :
                List.of(MINUTES, Windows.sessions(ofSeconds(60)), Windows.sliding(ofSeconds(60), ofSeconds(1)))) {
            assertHas(
                    assertThrows(
                            StreamException.class,
                            () -> results(
                                    views -> views.window(windows).sum("total", View::user),
                                    View.of("/big", Long.MAX_VALUE, 1),
                                    View.of("/big", 1, 2))),
                    "the sum of the state 'total' for the key '/big' exceeds 64 bits in the window that contains 1970-01-01T00:00:0");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aLateEventCountsInTheSlidingWindowsThatAreOpen(long seed) {
        StreamProgram program = (in, out) -> in.events("in", View.class)
                .timedBy(AT, Duration.ZERO)
                .keyBy(PAGE)
                .window(Windows.sliding(ofSeconds(30), ofSeconds(10)))
                .lateTo(out.sink("late"))
                .count("n")
                .map(String.class, count -> count.key() + count.window().end().getEpochSecond() + "=" + count.count())
                .to(out.sink("out"));
        try (var job = StreamSimulation.of(program, seed)) {
            job.send("in", View.of("a", 1, 65));
            job.run();
            Stream.of(View.of("a", 1, 55), View.of("b", 1, 45), View.of("c", 1, 35))
                    .forEach(view -> job.send("in", view));
            job.loseWorker();
            job.run();
            job.loseWorker();
            job.finish();
            assertSameBag(List.of("a70=2", "a80=2", "a90=1", "b70=1"), job.received("out"), "");
            assertEquals(3, job.received("late").size());
        }
    }
}
