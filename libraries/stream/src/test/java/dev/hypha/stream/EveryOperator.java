package dev.hypha.stream;

import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A program with each kind of step that has state, each kind of window and of key, and two formats of files. Releases
/// have stored checkpoints of it, so its steps, types and input must stay as they are.
///
/// @param folder has the inputs `views` and `prices`, and the output `results`
/// @param follows whether it waits for more lines
record EveryOperator(Path folder, boolean follows) implements StreamProgram {
    /// A view every seven hours, so that weeks and months close too.
    private static final Duration STEP = Duration.ofHours(7);

    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final Windows<Window> FIVE_DAYS = Windows.tumbling(Duration.ofDays(5));

    record Price(String page, long cents, Instant at) {}

    record Visitor(long user, Size size) {}

    enum Size {
        SMALL,
        LARGE
    }

    sealed interface Origin permits Direct, Linked {}

    record Direct() implements Origin {}

    record Linked(String page) implements Origin {}

    /// A state with many types of fields.
    record Profile(
            int views,
            boolean isOdd,
            double share,
            BigDecimal spent,
            UUID id,
            LocalDate day,
            Duration away,
            Origin origin,
            Optional<Instant> previous,
            Set<String> pages,
            Map<String, Long> last) {}

    /// Appends some steps of time to the files, and returns the number of lines.
    static long append(Path folder, int from, int to) throws IOException {
        long lines = 0;
        for (int file = 0; file < 2; file++) {
            int parity = file;
            lines += append(
                    folder.resolve("views/web-" + file + ".jsonl"),
                    IntStream.range(from, to)
                            .filter(i -> i % 2 == parity)
                            .mapToObj(i -> "{\"page\": \"/%d\", \"user\": %d, \"at\": \"%s\"}"
                                    .formatted(i % 3, i * i % 11, START.plus(STEP.multipliedBy(i))))
                            .toList());
        }
        if (from == 0) {
            append(folder.resolve("prices/prices.csv"), List.of("page,cents,at"));
        }
        return lines
                + append(
                        folder.resolve("prices/prices.csv"),
                        IntStream.range(from, to)
                                .filter(i -> i % 7 == 3)
                                .mapToObj(i -> "/%d,%d,%s"
                                        .formatted(
                                                i % 3,
                                                i,
                                                START.plus(STEP.multipliedBy(i)).plusSeconds(1)))
                                .toList());
    }

    private static int append(Path file, List<String> lines) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return lines.size();
    }

    @Override
    public void define(Inputs in, Outputs out) {
        EventStream<View> views = in.events("views", View.class, ending(JsonLines.in(folder.resolve("views"))))
                .neverLeftOut()
                .timedBy(ViewColumns.AT, Duration.ZERO);
        KeyedStream<String, Price> prices = in.events("prices", Price.class, ending(Csv.in(folder.resolve("prices"))))
                .neverLeftOut()
                .timedBy(Price::at, Duration.ZERO)
                .keyBy(String.class, Price::page);
        KeyedStream<String, View> byPage = views.keyBy(ViewColumns.PAGE);
        KeyedStream<Long, View> byUser = views.keyBy(ViewColumns.USER);
        KeyedStream<Visitor, View> byVisitor = views.keyBy(
                Visitor.class, view -> new Visitor(view.user() % 2, Size.values()[view.user() < 4 ? 0 : 1]));
        WindowedStream<String, View, Window> pages = byPage.window(FIVE_DAYS);

        Map<String, Function<String, EventStream<?>>> steps = new TreeMap<>();
        steps.put("count", name -> byUser.window(FIVE_DAYS).count(name));
        steps.put("sum", name -> pages.sum(name, View::user));
        steps.put("min", name -> pages.min(name, View::user));
        steps.put("max", name -> pages.max(name, View::user));
        steps.put("sum-of-doubles", name -> pages.sumOfDoubles(name, view -> view.user() / 4.0));
        steps.put("min-of-doubles", name -> pages.minOfDoubles(name, view -> view.user() / 4.0));
        steps.put("max-of-doubles", name -> pages.maxOfDoubles(name, view -> view.user() / 4.0));
        steps.put("average", name -> pages.average(name, View::user));
        steps.put("distinct", name -> pages.distinct(name, ViewColumns.USER));
        steps.put(
                "top",
                name -> pages.top(name, 2, Comparator.comparingLong(View::user).thenComparing(View::at)));
        steps.put("collect", name -> pages.collect(name).flatMap(View.class, Result::value));
        steps.put(
                "aggregate",
                name -> pages.aggregate(
                        name,
                        Aggregate.<View, Long>of(
                                Long.class, 0L, (all, view) -> all | 1L << view.user(), (a, b) -> a | b)));
        steps.put(
                "sliding",
                name -> byVisitor
                        .window(Windows.sliding(Duration.ofDays(6), Duration.ofDays(2)))
                        .count(name));
        steps.put(
                "sessions",
                name -> byUser.window(Windows.sessions(Duration.ofDays(2))).count(name));
        steps.put("days", name -> byPage.window(Days.in(ZONE)).count(name));
        steps.put("weeks", name -> byPage.window(Windows.weeks(ZONE)).count(name));
        steps.put("months", name -> byPage.window(Windows.months(ZONE)).count(name));
        steps.put(
                "window-of-windows",
                name -> pages.count(name + "-first")
                        .keyBy(String.class, Count::key)
                        .window(Windows.months(ZONE))
                        .max(name, Count::count));
        steps.put("inner", name -> byPage.join(prices, FIVE_DAYS).inner(name, String.class, EveryOperator::pair));
        steps.put("left", name -> byPage.join(prices, FIVE_DAYS).left(name, String.class, EveryOperator::pair));
        steps.put("table", name -> byPage.joinTable(name, prices, String.class, EveryOperator::pair));
        steps.put(
                "process",
                name -> views.keyBy(Instant.class, View::at)
                        .process(name, Profile.class, String.class, new Profiles()));

        steps.entrySet().stream()
                .map(step -> step.getValue().apply(step.getKey()).map(String.class, each -> step.getKey() + " " + each))
                .reduce(EventStream::union)
                .orElseThrow()
                .to(out.sink(
                        "results",
                        FileSink.<String>into(folder.resolve("results")).asText()));
    }

    private <T> FileSource<T> ending(FileSource<T> source) {
        return follows ? source : source.once();
    }

    private static String pair(View view, Object price) {
        return view + " " + price;
    }

    /// Tells a profile three days after each view. A key has only one view, so the order of their arrival does not
    /// matter.
    private static final class Profiles implements ProcessFunction<Instant, View, Profile, String> {
        @Override
        public void onEvent(View view, Context<Instant, Profile, String> context) {
            int views = (int) Duration.between(START, view.at()).dividedBy(STEP);
            context.update(new Profile(
                    views,
                    views % 2 == 1,
                    views / 8.0,
                    BigDecimal.valueOf(views, 2),
                    new UUID(view.user(), views),
                    LocalDate.ofInstant(view.at(), ZONE),
                    Duration.between(START, view.at()),
                    views % 2 == 0 ? new Direct() : new Linked(view.page()),
                    views % 3 == 0 ? Optional.empty() : Optional.of(view.at()),
                    Set.of(view.page()),
                    Map.of(view.page(), view.user())));
            context.setTimer(view.at().plus(Duration.ofDays(3)));
        }

        @Override
        public void onTimer(Context<Instant, Profile, String> context) {
            context.emit(context.time() + " " + context.state().orElseThrow());
        }
    }
}
