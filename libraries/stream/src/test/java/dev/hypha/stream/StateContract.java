package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.PAGE;
import static dev.hypha.stream.ViewColumns.USER;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.spi.StateStore;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every keyed step gives the results of a plain loop on a state store, while workers and drivers are lost by seed.
@Timeout(300)
public abstract class StateContract {
    private static final int DISORDER = 5;
    private static final Windows<Window> TEN = Windows.tumbling(ofSeconds(10));

    record Pair(View left, Optional<View> right) {}

    protected abstract StateStore.Factory state();

    protected abstract int seeds();

    private void check(Function<EventStream<View>, EventStream<?>> steps, Function<List<View>, Stream<?>> loop) {
        check(seeds(), (left, right) -> steps.apply(left.union(right)), loop);
    }

    /// Views of even users come from one input, and the others from a second one. No two have the same time.
    private void check(
            int seeds,
            BiFunction<EventStream<View>, EventStream<View>, EventStream<?>> steps,
            Function<List<View>, Stream<?>> loop) {
        StreamProgram program = (in, out) -> steps.apply(
                        in.events("0", View.class).timedBy(AT, ofSeconds(DISORDER)),
                        in.events("1", View.class).timedBy(AT, ofSeconds(DISORDER)))
                .to(out.sink("out"));
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            List<View> views = new ArrayList<>();
            try (var job = StreamSimulation.of(program, seed, Delivery.EXACTLY_ONCE, state())) {
                job.partitions("0", 2);
                job.partitions("1", 2);
                for (int each = 0; each < 300; each++) {
                    View view = new View(
                            "/" + random.nextInt(12),
                            random.nextInt(20) - 5,
                            Instant.ofEpochSecond(each / 3 - 30 - random.nextInt(DISORDER))
                                    .plusMillis(each));
                    views.add(view);
                    job.send(Long.toString(view.user() & 1), random.nextInt(2), view);
                    switch (random.nextInt(150)) {
                        case 0, 1 -> job.loseWorker();
                        case 2 -> job.loseDriver();
                        default -> {}
                    }
                }
                job.finish();
                assertSameBag(loop.apply(views).toList(), job.received("out"), "seed " + seed);
                assertEquals(
                        List.of(300L, 0L),
                        List.of(job.progress().events(), job.progress().late()),
                        "seed " + seed);
            }
        }
    }

    private static <K> Stream<Result<K, Window, List<View>>> windows(
            List<View> views, Function<View, K> key, int size, int slide) {
        return LongStream.range(-60, 60)
                .mapToObj(each -> Window.of(1000 * each * slide, 1000 * (each * slide + size)))
                .flatMap(window -> views.stream()
                        .filter(view ->
                                !view.at().isBefore(window.start()) && view.at().isBefore(window.end()))
                        .collect(groupingBy(key))
                        .entrySet()
                        .stream()
                        .map(group -> new Result<>(group.getKey(), window, group.getValue())));
    }

    private void checkAggregate(
            Function<WindowedStream<String, View, Window>, EventStream<?>> aggregate,
            Function<Stream<View>, Object> loop) {
        check(
                Math.ceilDiv(seeds(), 8),
                (left, right) -> aggregate.apply(left.union(right).keyBy(PAGE).window(TEN)),
                views -> windows(views, PAGE, 10, 10)
                        .map(group -> new Result<>(group.key(), group.window(), loop.apply(group.value().stream()))));
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "20, 5", "10, 4"})
    void windowsCount(int size, int slide) {
        check(
                views -> views.keyBy(USER)
                        .window(Windows.sliding(ofSeconds(size), ofSeconds(slide)))
                        .count("n"),
                views -> windows(views, USER, size, slide)
                        .map(group -> new Count<>(
                                group.key(), group.window(), group.value().size())));
    }

    @Test
    void allAggregates() {
        checkAggregate(
                window -> window.sum("n", USER), views -> views.mapToLong(USER).sum());
        checkAggregate(
                window -> window.min("n", USER),
                views -> views.mapToLong(USER).min().orElseThrow());
        checkAggregate(
                window -> window.max("n", View::user),
                views -> views.mapToLong(USER).max().orElseThrow());
        checkAggregate(
                window -> window.average("n", USER),
                views -> views.mapToLong(USER).average().orElseThrow());
        checkAggregate(
                window -> window.sumOfDoubles("n", USER),
                views -> views.mapToDouble(USER).sum());
        checkAggregate(
                window -> window.minOfDoubles("n", USER),
                views -> views.mapToDouble(USER).min().orElseThrow());
        checkAggregate(
                window -> window.maxOfDoubles("n", USER),
                views -> views.mapToDouble(USER).max().orElseThrow());
        checkAggregate(
                window -> window.distinct("n", USER),
                views -> views.map(USER).distinct().count());
        checkAggregate(
                window -> window.top("n", 2, Comparator.comparing(AT)),
                views -> views.sorted(Comparator.comparing(AT).reversed())
                        .limit(2)
                        .toList());
        checkAggregate(
                window -> window.aggregate(
                        "n",
                        Aggregate.<View, BigDecimal>of(
                                BigDecimal.class,
                                BigDecimal.ZERO,
                                (sum, view) -> sum.add(BigDecimal.valueOf(view.user(), 2)),
                                BigDecimal::add)),
                views -> BigDecimal.valueOf(views.mapToLong(USER).sum(), 2));
    }

    @Test
    void theResultsOfOneWindowAreNeverLateForTheNext() {
        check(
                views -> views.keyBy(PAGE)
                        .window(TEN)
                        .count("first")
                        .keyBy(Window.class, Count::window)
                        .window(TEN)
                        .sum("second", Count::count),
                views -> windows(views, _ -> "", 10, 10)
                        .map(all -> new Result<>(
                                all.window(), all.window(), (long) all.value().size())));
    }

    @Test
    void sessionsMerge() {
        check(
                views ->
                        views.keyBy(PAGE).window(Windows.sessions(ofSeconds(3))).count("n"),
                views -> views.stream().sorted(Comparator.comparing(AT)).collect(groupingBy(PAGE)).values().stream()
                        .flatMap(ofPage -> {
                            List<Count<String, Window>> sessions = new ArrayList<>();
                            for (View view : ofPage) {
                                var open = !sessions.isEmpty()
                                                && view.at()
                                                        .isBefore(sessions.getLast()
                                                                .window()
                                                                .end())
                                        ? sessions.removeLast()
                                        : new Count<>("", new Window(view.at(), view.at()), 0);
                                sessions.add(new Count<>(
                                        view.page(),
                                        new Window(
                                                open.window().start(), view.at().plusSeconds(3)),
                                        open.count() + 1));
                            }
                            return sessions.stream();
                        }));
    }

    private static Stream<View> side(List<View> views, int side) {
        return views.stream().filter(view -> (view.user() & 1) == side);
    }

    private static Stream<Pair> leftJoin(List<View> views) {
        return windows(views, PAGE, 10, 10)
                .map(Result::value)
                .flatMap(group -> side(group, 0)
                        .flatMap(left -> side(group, 1).findAny().isEmpty()
                                ? Stream.of(new Pair(left, Optional.empty()))
                                : side(group, 1).map(right -> new Pair(left, Optional.of(right)))));
    }

    @Test
    @Tag("large")
    void aLeftJoinNeverHasAnEmptyPartnerBesideAMatch() {
        check(
                5 * seeds(),
                (left, right) -> left.keyBy(PAGE).join(right.keyBy(PAGE), TEN).left("n", Pair.class, Pair::new),
                StateContract::leftJoin);
    }

    @Test
    void anInnerJoinHasOnlyMatches() {
        check(
                2,
                (left, right) -> left.keyBy(PAGE)
                        .join(right.keyBy(PAGE), TEN)
                        .inner("n", Pair.class, (one, other) -> new Pair(one, Optional.of(other))),
                views -> leftJoin(views).filter(pair -> pair.right.isPresent()));
    }

    @Test
    void anEventSeesTheRowOfItsTime() {
        check(
                seeds(),
                (left, right) -> left.keyBy(PAGE).joinTable("n", right.keyBy(PAGE), Pair.class, Pair::new),
                views -> side(views, 0)
                        .map(left -> new Pair(
                                left,
                                side(views, 1)
                                        .filter(row -> row.page().equals(left.page())
                                                && row.at().isBefore(left.at()))
                                        .max(Comparator.comparing(AT)))));
    }

    /// Emits the number of views of a page a day after its latest one.
    private static final class Farewell implements ProcessFunction<String, View, View, View> {
        private static final Duration DAY = Duration.ofDays(1);

        @Override
        public void onEvent(View view, ProcessFunction.Context<String, View, View> context) {
            View before = context.state().orElse(new View("", 0, view.at()));
            Instant latest = Collections.max(List.of(before.at(), context.time()));
            context.cancelTimer(before.at().plus(DAY));
            context.setTimer(latest.plus(DAY));
            context.update(new View("", before.user() + 1, latest));
        }

        @Override
        public void onTimer(ProcessFunction.Context<String, View, View> context) {
            context.emit(new View(
                    context.key(),
                    context.state().orElseThrow().user(),
                    context.time().minus(DAY)));
            context.clear();
            context.setTimer(context.time().plus(DAY)); // ignored after the input's end
        }
    }

    @Test
    void functionsKeepStateAndTimers() {
        check(
                views -> views.keyBy(PAGE).process("n", View.class, View.class, new Farewell()),
                views -> views.stream().collect(groupingBy(PAGE)).values().stream()
                        .map(all -> new View(
                                all.getFirst().page(),
                                all.size(),
                                Collections.max(all, Comparator.comparing(AT)).at())));
    }

    @Test
    void keysAreUnsignedAndASnapshotIgnoresLaterChanges() throws IOException {
        try (StateStore store = state().open()) {
            store.put(new byte[] {-2}, new byte[] {2});
            store.put(new byte[] {1}, new byte[] {1});
            assertArrayEquals(
                    new byte[] {-2},
                    store.first(new byte[] {2}, new byte[] {-1}).orElseThrow().getKey());
            assertEquals(Optional.empty(), store.first(new byte[] {2}, new byte[] {-2}));
            try (StateStore.Snapshot snapshot = store.snapshot()) {
                store.delete(new byte[] {1});
                store.put(new byte[] {-2}, new byte[] {3});
                List<Integer> values = new ArrayList<>();
                snapshot.forEach((_, value) -> values.add((int) value[0]));
                assertEquals(List.of(1, 2), values);
            }
        }
    }
}
