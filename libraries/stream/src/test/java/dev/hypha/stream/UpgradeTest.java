package dev.hypha.stream;

import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.stream.ViewColumns.USER;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which changes of a program fit its stored state.
@Timeout(120)
class UpgradeTest {
    private static final Windows<Window> HOURS = Windows.tumbling(Duration.ofHours(1));

    record Visit(String page, long user) {}

    record WiderVisit(Optional<String> country, long user, int clicks, String page) {}

    record OtherVisit(String page, String user) {}

    private static EventStream<View> views(Inputs in) {
        return in.events("views", View.class).timedBy(AT, Duration.ZERO);
    }

    private static <V> StreamProgram visits(Class<V> type, Function<View, V> visit, Windows<?> windows) {
        return (in, out) -> views(in)
                .map(type, visit)
                .keyBy(String.class, _ -> "")
                .window(windows)
                .collect("visits")
                .flatMap(type, Result::value)
                .to(out.sink("out"));
    }

    private static StreamSimulation started(long seed) {
        var job = StreamSimulation.of(visits(Visit.class, view -> new Visit(view.page(), view.user()), HOURS), seed);
        job.send("views", View.of("/a", 1, 1));
        return job;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void fieldsAndAFilterCanBeAdded(long seed) {
        try (var job = started(seed)) {
            job.upgrade((in, out) -> views(in)
                    .filter(view -> view.user() > 0)
                    .map(WiderVisit.class, view -> new WiderVisit(Optional.of("de"), view.user(), 7, view.page()))
                    .keyBy(String.class, _ -> "")
                    .window(HOURS)
                    .collect("visits")
                    .flatMap(WiderVisit.class, Result::value)
                    .to(out.sink("out")));
            job.send("views", View.of("/b", 2, 2));
            job.send("views", View.of("/c", 0, 3));
            job.run();
            job.loseDriver();
            job.finish();
            assertEquals(
                    List.of(
                            new WiderVisit(Optional.empty(), 1, 0, "/a"),
                            new WiderVisit(Optional.of("de"), 2, 7, "/b")),
                    job.received("out"));
        }
    }

    @Test
    void stateThatDoesNotFitIsRefusedByNameAndKept() {
        try (var job = started(1)) {
            Map.<String, StreamProgram>of(
                            "the program no longer has it",
                            (in, out) -> views(in).to(out.sink("out")),
                            "value[].user was 'long' and is now 'String'",
                            visits(OtherVisit.class, _ -> new OtherVisit("", ""), HOURS),
                            "window was 'PT1H every PT1H' and is now 'days in Z'",
                            visits(Visit.class, _ -> new Visit("", 0), Days.in(ZoneOffset.UTC)),
                            "key was 'String' and is now 'Long'",
                            (in, out) -> views(in)
                                    .keyBy(USER)
                                    .window(HOURS)
                                    .collect("visits")
                                    .to(out.sink("out")))
                    .forEach((reason, program) -> assertHas(
                            assertThrows(StreamException.class, () -> job.upgrade(program)),
                            "the state 'visits' does not fit: " + reason));
            job.finish();
            assertEquals(List.of(new Visit("/a", 1)), job.received("out"));
        }
    }

    @Test
    void droppedStateStartsEmptyOnce() {
        try (var job = started(1)) {
            job.upgrade(
                    (in, out) ->
                            views(in).keyBy(PAGE).window(HOURS).count("visits").to(out.sink("out")),
                    "visits");
            job.send("views", View.of("/b", 2, 2));
            job.run();
            job.loseDriver();
            job.finish();
            assertEquals(List.of(new Count<>("/b", Window.of(0, 3_600_000), 1)), job.received("out"));
        }
    }
}
