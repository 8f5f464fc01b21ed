package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.stream.ViewColumns.USER;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Each step gives the results of a plain loop, for events in disorder, at any pace, and through losses.
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4})
class StatefulStepsTest {
    private final long seed;
    private final Random random;
    private final List<View> views;

    StatefulStepsTest(long seed) {
        this.seed = seed;
        random = new Random(seed);
        views = IntStream.range(0, 200)
                .mapToObj(user -> View.of("/" + random.nextInt(5), user, 2L * user + random.nextInt(10)))
                .toList();
    }

    private <R> List<Object> results(List<View> events, Function<EventStream<View>, EventStream<R>> steps) {
        try (var job = StreamSimulation.of(
                (in, out) -> steps.apply(in.events("in", View.class).timedBy(AT, ofSeconds(10)))
                        .to(out.sink("out")),
                seed)) {
            for (View view : events) {
                job.send("in", view);
                switch (random.nextInt(40)) {
                    case 0 -> job.loseWorker();
                    case 1 -> job.run();
                    default -> {}
                }
            }
            job.finish();
            return job.received("out");
        }
    }

    private Stream<View> laterOnItsPage(View view, int seconds) {
        return views.stream()
                .filter(other -> other.page().equals(view.page())
                        && other.at().isAfter(view.at())
                        && !other.at().isAfter(view.at().plusSeconds(seconds)));
    }

    private static String pageAndTime(String page, Instant time) {
        return page + " " + time.getEpochSecond();
    }

    @Test
    void inTimeOrderATimerSeesEachSilence() {
        ProcessFunction<String, View, Instant, String> silences = new ProcessFunction<>() {
            @Override
            public void onEvent(View view, Context<String, Instant, String> context) {
                context.state().ifPresent(last -> context.cancelTimer(last.plusSeconds(15)));
                context.update(view.at());
                context.setTimer(view.at().plusSeconds(15));
            }

            @Override
            public void onTimer(Context<String, Instant, String> context) {
                context.emit(pageAndTime(context.key(), context.state().orElseThrow()));
            }
        };
        assertSameBag(
                views.stream()
                        .filter(view -> laterOnItsPage(view, 15).findAny().isEmpty())
                        .map(view -> pageAndTime(view.page(), view.at()))
                        .distinct()
                        .toList(),
                results(
                        views,
                        all -> all.keyBy(PAGE)
                                .inTimeOrder()
                                .process("silences", Instant.class, String.class, silences)),
                "");
    }

    @Test
    void aStateIsForgottenByTheTimesOfEvents() {
        ProcessFunction<String, View, Boolean, String> firsts = (view, context) -> {
            if (context.state().isEmpty()) {
                context.emit(pageAndTime(view.page(), view.at()));
            }
            context.update(true);
        };
        assertSameBag(
                views.stream()
                        .filter(view -> views.stream()
                                .noneMatch(other -> laterOnItsPage(other, 15).anyMatch(view::equals)))
                        .map(view -> pageAndTime(view.page(), view.at()))
                        .distinct()
                        .toList(),
                results(
                        views,
                        all -> all.keyBy(PAGE)
                                .inTimeOrder()
                                .forgetAfter(ofSeconds(15))
                                .process("firsts", Boolean.class, String.class, firsts)),
                "");
    }

    @Test
    void duplicatesAreDroppedWhileTheyAreRemembered() {
        List<View> twice = views.stream().flatMap(view -> Stream.of(view, view)).collect(Collectors.toList());
        twice.add(View.of("/again", 0, 1000));
        assertSameBag(
                twice.stream().distinct().toList(),
                results(twice, all -> all.keyBy(USER).deduplicate("seen", ofSeconds(30))),
                "");
    }

    private List<String> pairs(BiPredicate<View, View> fits) {
        return views.stream()
                .filter(left -> left.user() % 2 == 0)
                .flatMap(left -> views.stream()
                        .filter(right ->
                                right.user() % 2 == 1 && right.page().equals(left.page()) && fits.test(left, right))
                        .map(right -> left.user() + "+" + right.user()))
                .toList();
    }

    private List<Object> joined(UnaryOperator<PairJoin<View, View>> span) {
        return results(
                views,
                all -> span.apply(all.filter(view -> view.user() % 2 == 0)
                                .keyBy(PAGE)
                                .join(all.filter(view -> view.user() % 2 == 1).keyBy(PAGE)))
                        .inner("pairs", String.class, (left, right) -> left.user() + "+" + right.user()));
    }

    @Test
    void aJoinFindsAllPairsOrThoseWithinItsSpan() {
        assertSameBag(pairs((_, _) -> true), joined(join -> join), "");
        assertSameBag(
                pairs((left, right) -> !right.at().isBefore(left.at().minusSeconds(5))
                        && !right.at().isAfter(left.at().plusSeconds(20))),
                joined(join -> join.within(ofSeconds(5), ofSeconds(20))),
                "");
    }

    record Figures(long count, BigDecimal tenths, long first, long last) {}

    private static WindowedStream<String, View, Window> whole(EventStream<View> views) {
        return views.keyBy(String.class, _ -> "all").window(Windows.tumbling(ofSeconds(1000)));
    }

    @Test
    void severalAggregatesFillARecord() {
        Aggregate<View, ?, Figures> figures = Aggregate.all(
                Figures.class,
                List.of(
                        Aggregate.count(),
                        Aggregate.sumOfDecimals(view -> BigDecimal.valueOf(view.user(), 1)),
                        Aggregate.min(View::user),
                        Aggregate.max(View::user)));
        assertEquals(
                List.of(new Figures(200, new BigDecimal("1990.0"), 0, 199)),
                results(views, all -> whole(all).aggregate("figures", figures).map(Figures.class, Result::value)));
        assertEquals(
                List.of(new BigDecimal("20.0")),
                results(
                        views,
                        all -> whole(all)
                                .sumOfDecimals("sum", _ -> new BigDecimal("0.1"))
                                .map(BigDecimal.class, Result::value)));
        assertHas(
                assertThrows(StreamException.class, () -> Aggregate.all(Figures.class, List.of(Aggregate.count()))),
                "and the aggregates give [Long]");
    }

    @Test
    void theLargestEventComesWithItsTies() {
        assertSameBag(
                views.stream().filter(view -> view.page().equals("/4")).toList(),
                results(
                        views,
                        all -> whole(all)
                                .largest("last", Comparator.comparing(View::page))
                                .flatMap(View.class, Result::value)),
                "");
    }
}
