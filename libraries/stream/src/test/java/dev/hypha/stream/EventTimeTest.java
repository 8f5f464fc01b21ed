package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.internal.operator.Windowing;
import dev.hypha.testkit.internal.JvmCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When windows close, and what happens to events that miss them.
@Timeout(300)
class EventTimeTest {
    record ViewsByPage(Duration disorder) implements StreamProgram {
        @Override
        public void define(Inputs in, Outputs out) {
            in.events("views", View.class)
                    .timedBy(AT, disorder)
                    .keyBy(PAGE)
                    .window(Days.in(ZoneId.of("Europe/Berlin")))
                    .count("views-by-page")
                    .to(out.sink("counts"));
        }
    }

    private static WindowedStream<String, View, Window> minutes(Input<View> views) {
        return views.timedBy(AT, Duration.ZERO).keyBy(PAGE).window(Windows.tumbling(ofSeconds(60)));
    }

    private static StreamSimulation counting(UnaryOperator<Input<View>> rules, long seed) {
        return StreamSimulation.of(
                (in, out) -> minutes(rules.apply(in.events("views", View.class)))
                        .count("n")
                        .to(out.sink("counts")),
                seed);
    }

    private static Count<String, Window> count(int minute, long count) {
        return new Count<>("/a", Window.of(60_000L * minute, 60_000L * (minute + 1)), count);
    }

    @Test
    void theExampleOfTheGuide() {
        for (int seed = 0; seed < 50; seed++) {
            try (var job = StreamSimulation.of(new ViewsByPage(ofSeconds(5)), seed)) {
                job.send("views", new View("/a", 1, Instant.parse("2026-10-25T00:30:00Z")));
                job.loseWorker();
                job.advance(Duration.ofHours(25));
                assertEquals(List.of(new Count<>("/a", LocalDate.of(2026, 10, 25), 1)), job.received("counts"));
            }
        }
    }

    @Test
    void anInputThatHasPassedTheDueTimeIsToldWhichTimeItMustReach() {
        StreamProgram program = (in, out) -> in.events("views", View.class)
                .timedBy(AT, ofSeconds(5))
                .keyBy(PAGE)
                .window(Windows.tumbling(ofSeconds(60)))
                .count("n")
                .to(out.sink("counts"));
        try (var job = StreamSimulation.of(program, 1)) {
            job.send("views", 0, View.of("/a", 1, 1));
            IntStream.range(0, 4).forEach(partition -> job.send("views", partition, View.of("/a", 1, 61)));
            job.advance(ofSeconds(1));
            assertHas(
                    job.progress().explanation(),
                    "has only reached 1970-01-01T00:01:01Z and must reach 1970-01-01T00:01:05Z");

            IntStream.range(0, 4).forEach(partition -> job.send("views", partition, View.of("/a", 1, 65)));
            job.advance(ofSeconds(1));
            assertEquals(List.of(count(0, 1)), job.received("counts"));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void emptySilentAndEndedPartitionsDelayWindowsForTheStatedTime(long seed) {
        try (var job = counting(views -> views.leftOutAfter(ofSeconds(10)), seed)) {
            job.send("views", 2, View.of("/a", 1, 1));
            job.end("views", 2);
            job.advance(ofSeconds(5));
            job.send("views", 1, View.of("/a", 1, 2));
            job.advance(ofSeconds(4));
            assertHas(job.progress().explanation(), "partition 0 of the input 'views' has had no event yet");
            job.send("views", 3, View.of("/a", 1, 61));
            job.loseWorker();
            job.advance(ofSeconds(5));
            assertEquals(List.of(), job.received("counts"));
            assertHas(
                    job.progress().explanation(),
                    "partition 1 of the input 'views' has only reached 1970-01-01T00:00:02Z; it is left out if it stays silent for another 1 s");

            job.advance(ofSeconds(1));
            assertEquals(List.of(count(0, 2)), job.received("counts"));
            assertHas(job.progress().explanation(), "no longer wait for partition 0, partition 1 of the input 'views'");

            job.send("views", 1, View.of("/a", 1, 60));
            job.advance(ofSeconds(58));
            assertHas(job.progress().explanation(), "the clock needs another 1 s");
            job.loseDriver();
            job.advance(ofSeconds(1));
            assertEquals(List.of(count(0, 2), count(1, 2)), job.received("counts"));
        }
    }

    /// The guide's recipe: each server uploads a file an hour, and the two are not punctual.
    @Test
    void uploadsAreCountedWholeIfPartitionsMayBeSilentForTwoPeriods() {
        try (var job = counting(views -> views.leftOutAfter(Duration.ofHours(2)).withoutClock(), 1)) {
            for (int file = 0; file < 8; file++) {
                for (int minute = 0; minute < 60; minute++) {
                    job.send("views", file + 1, View.of("/a", 1, 3600L * (file / 2) + 60L * minute));
                }
                job.advance(Duration.ofMinutes(file % 2 == 0 ? 10 : 50));
            }
            job.advance(Duration.ofHours(2));
            assertEquals(0, job.progress().late());
            assertSameBag(
                    IntStream.range(0, 239).mapToObj(minute -> count(minute, 2)).toList(), job.received("counts"), "");
        }
    }

    @Test
    void theAuthorCanKeepTheClockOut() {
        for (UnaryOperator<Input<View>> rule :
                List.<UnaryOperator<Input<View>>>of(Input::withoutClock, Input::neverLeftOut)) {
            try (var job = counting(rule, 1)) {
                job.send("views", View.of("/a", 1, 1));
                job.advance(Duration.ofDays(400));
                assertEquals(List.of(), job.received("counts"));
                assertHas(job.progress().explanation(), "the program waits for");
            }
        }
    }

    @Test
    void arrivalTimeFollowsTheClock() {
        try (var job = StreamSimulation.of(
                (in, out) -> in.events("views", View.class)
                        .timedByArrival()
                        .keyBy(PAGE)
                        .window(Windows.tumbling(ofSeconds(2)))
                        .count("n")
                        .to(out.sink("counts")),
                1)) {
            job.send("views", View.of("/a", 1, 1));
            job.advance(Duration.ofMillis(1999));
            assertEquals(0, job.received("counts").size());
            job.advance(Duration.ofMillis(1));
            assertEquals(1, job.received("counts").size());
        }
    }

    @Test
    void eventsWaitUntilATableWithoutTimesIsLoaded() {
        StreamProgram program = (in, out) -> in.events("views", View.class)
                .timedBy(AT, Duration.ZERO)
                .keyBy(PAGE)
                .joinTable(
                        "owners",
                        in.events("pages", View.class).keyBy(PAGE),
                        Long.class,
                        (_, row) -> row.orElseThrow().user())
                .to(out.sink("out"));
        try (var job = StreamSimulation.of(program, 1)) {
            IntStream.rangeClosed(1, 5000).forEach(user -> job.send("pages", View.of("/a", user, 0)));
            job.send("views", View.of("/a", 0, 1));
            job.send("views", View.of("/a", 0, 2));
            job.run();
            assertEquals(List.of(5000L), job.received("out"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedRowIsNotJoinedUntilItIsWrittenAgain(boolean isTimed) {
        StreamProgram program = (in, out) -> {
            Input<View> pages = in.events("pages", View.class);
            in.events("views", View.class)
                    .timedBy(AT, Duration.ZERO)
                    .keyBy(PAGE)
                    .joinTable(
                            "owners",
                            (isTimed ? pages.timedBy(AT, Duration.ZERO) : pages).keyBy(PAGE),
                            row -> row.user() == 0,
                            Long.class,
                            (_, row) -> row.map(View::user).orElse(-1L))
                    .to(out.sink("out"));
        };
        try (var job = StreamSimulation.of(program, 1)) {
            int second = 0;
            for (long owner : List.of(7L, 0L, 8L, 0L)) {
                job.send("pages", View.of("/a", owner, ++second));
                job.send("pages", View.of("/other", 1, second + 2));
                job.send("views", View.of("/a", 0, ++second));
                job.send("views", View.of("/none", 0, ++second));
                job.run();
                job.loseWorker();
                job.run();
            }
            if (isTimed) {
                job.send("pages", View.of("/a", 9, 1));
            }
            job.send("pages", View.of("/other", 1, 100));
            job.send("views", View.of("/a", 0, 99));
            job.send("views", View.of("/none", 0, 100));
            job.run();
            assertEquals(
                    List.of(7L, 8L),
                    job.received("out").stream()
                            .filter(user -> !user.equals(-1L))
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void lateEventsAreCountedAndSetAsideOnce(long seed) {
        try (var job = StreamSimulation.of(
                (in, out) -> minutes(in.events("views", View.class))
                        .lateTo(out.sink("late"))
                        .count("n")
                        .to(out.sink("counts")),
                seed)) {
            job.send("views", View.of("/a", 1, 61));
            job.run();
            List<Late<View>> late = IntStream.range(0, 1000)
                    .mapToObj(user -> new Late<>(View.of("/a", user, 59), Window.of(0, 60_000)))
                    .toList();
            for (Late<View> each : late) {
                job.send("views", each.event());
                job.send("views", View.of("/a", 1, 60));
            }
            job.loseWorker();
            job.finish();
            assertEquals(1000, job.progress().late());
            assertSameBag(late, job.received("late"), "");
            assertEquals(List.of(count(1, 1001)), job.received("counts"));
        }
    }

    @Test
    void lateEventsAreReportedByDefaultOrEndTheJob() {
        try (var job = counting(views -> views, 1)) {
            job.send("views", View.of("/a", 1, 61));
            job.run();
            job.send("views", View.of("/a", 1, 1));
            job.run();
            assertHas(job.progress().explanation(), "Late events at 'n': 1, in no result");
            job.upgrade((in, out) -> minutes(in.events("views", View.class))
                    .failOnLate()
                    .count("n")
                    .to(out.sink("counts")));
            job.send("views", View.of("/a", 1, 1));
            assertEquals(
                    StreamException.Kind.INPUT,
                    assertThrows(StreamException.class, job::run).kind());
        }
    }

    @Test
    void brokenInputEndsTheJobUntilTheProgramSetsItAside() {
        Broken broken = Broken.of("a.jsonl, line 7", "it is not JSON", new byte[] {-1});
        try (var job = counting(views -> views, 1)) {
            job.send("views", broken);
            assertHas(
                    assertThrows(StreamException.class, job::run),
                    "HYP-STREAM-005 the input 'views' cannot read a.jsonl, line 7");
            job.upgrade((in, out) -> minutes(in.events("views", View.class).brokenTo(out.sink("broken")))
                    .count("n")
                    .to(out.sink("counts")));
            job.run();
            assertEquals(List.of(broken), job.received("broken"));
            assertEquals(1, job.progress().broken());
        }
    }

    @Test
    @Tag("large")
    void aLossEveryHourNeverEndsTheJob() {
        int hours = Integer.getInteger("hypha.test.losses", 500);
        try (var job = counting(views -> views, 1)) {
            for (int hour = 0; hour < hours; hour++) {
                job.send("views", View.of("/a", 1, 3600L * hour));
                job.loseWorker();
                job.advance(Duration.ofHours(1));
            }
            assertEquals(hours, job.progress().recoveries());
            assertSameBag(
                    IntStream.range(0, hours)
                            .mapToObj(hour -> count(60 * hour, 1))
                            .toList(),
                    job.received("counts"),
                    "");
        }
    }

    @Test
    void calendarWindowsCoverAllTimeInEveryZone() {
        for (String zone : ZoneId.getAvailableZoneIds()) {
            for (ChronoUnit unit : List.of(ChronoUnit.DAYS, ChronoUnit.WEEKS, ChronoUnit.MONTHS)) {
                var grid = new Windowing.Calendar(unit, ZoneId.of(zone));
                for (var change : ZoneId.of(zone).getRules().getTransitions()) {
                    long time = change.getInstant().toEpochMilli();
                    long end = grid.endAfter(time);
                    assertTrue(
                            grid.paneStart(time) <= time && time < end && grid.start(end) == grid.paneStart(time),
                            () -> zone + " " + change);
                }
            }
        }
    }

    /// Prints the days of a year that do not have 24 hourly events.
    static final class OddDays {
        private OddDays() {}

        public static void main(String[] arguments) {
            try (var job = StreamSimulation.of(new ViewsByPage(Duration.ZERO), 1)) {
                LongStream.range(0, 365 * 24)
                        .forEach(hour -> job.send(
                                "views",
                                new View(
                                        "/a",
                                        1,
                                        Instant.parse("2025-12-31T23:00:00Z").plus(Duration.ofHours(hour)))));
                job.finish();
                System.out.print(ZoneId.systemDefault() + " "
                        + job.received("counts").stream()
                                .filter(day -> ((Count<?, ?>) day).count() != 24)
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"America/Los_Angeles", "Asia/Kathmandu"})
    @Tag("process")
    void berlinsDaysDoNotDependOnTheZoneOfTheJvm(String zone) throws Exception {
        assertHas(
                JvmCommand.of(OddDays.class)
                        .variables(Map.of("TZ", zone))
                        .start()
                        .endsWith(0),
                zone + " " + List.of(new Count<>("/a", "2026-03-29", 23), new Count<>("/a", "2026-10-25", 25)));
    }

    @Test
    void anEventBehindEventTimeJoinsTheOpenSessionInWhichItLies() {
        StreamProgram program = (in, out) -> in.events("views", View.class)
                .timedBy(AT, Duration.ZERO)
                .keyBy(PAGE)
                .window(Windows.sessions(ofSeconds(10)))
                .lateTo(out.sink("late"))
                .count("n")
                .to(out.sink("counts"));
        for (int seed = 0; seed < 20; seed++) {
            try (var job = StreamSimulation.of(program, seed)) {
                job.partitions("views", 1);
                List.of(View.of("/a", 1, 1), View.of("/a", 1, 20), View.of("/a", 1, 28), View.of("/b", 1, 35))
                        .forEach(each -> job.send("views", each));
                job.run();
                List.of(View.of("/a", 2, 5), View.of("/a", 2, 21), View.of("/a", 2, 30))
                        .forEach(each -> job.send("views", each));
                job.run();
                job.loseWorker();
                job.finish();

                assertEquals(
                        Set.of(
                                new Count<>("/a", Window.of(1_000, 11_000), 1),
                                new Count<>("/a", Window.of(20_000, 40_000), 4),
                                new Count<>("/b", Window.of(35_000, 45_000), 1)),
                        Set.copyOf(job.received("counts")));
                assertEquals(List.of(new Late<>(View.of("/a", 2, 5), Window.of(5_000, 15_000))), job.received("late"));
            }
        }
    }

    @Test
    void strictSessionsTakeNoEventBehindEventTime() {
        StreamProgram program = (in, out) -> in.events("views", View.class)
                .timedBy(AT, Duration.ZERO)
                .keyBy(PAGE)
                .window(Windows.strictSessions(ofSeconds(10)))
                .lateTo(out.sink("late"))
                .count("n")
                .to(out.sink("counts"));
        try (var job = StreamSimulation.of(program, 1)) {
            job.partitions("views", 1);
            List.of(View.of("/a", 1, 20), View.of("/a", 1, 28)).forEach(each -> job.send("views", each));
            job.run();
            job.send("views", View.of("/a", 2, 21));
            job.finish();

            assertEquals(List.of(new Count<>("/a", Window.of(20_000, 38_000), 2)), job.received("counts"));
            assertEquals(List.of(new Late<>(View.of("/a", 2, 21), Window.of(21_000, 31_000))), job.received("late"));
        }
    }
}
