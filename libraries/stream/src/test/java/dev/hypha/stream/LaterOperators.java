package dev.hypha.stream;

import dev.hypha.stream.EveryOperator.Price;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/// A program with each step that the third release has added, over the input of [EveryOperator]. Releases have stored
/// its checkpoints and its mail, so it must stay as it is. No result depends on the order in which workers read.
///
/// @param heldFrom the step in the background does not return for views from this time on
record LaterOperators(Instant heldFrom) implements StreamProgram {
    /// Only corrected windows take the views of this user, which are late.
    static final long LATE_USER = 99;

    private static final Windows<Window> FIVE_DAYS = Windows.tumbling(Duration.ofDays(5));

    record Figures(long views, BigDecimal spent) {}

    @Override
    public void define(Inputs in, Outputs out) {
        EventStream<View> all = in.events("views", View.class).neverLeftOut().timedBy(View::at, Duration.ZERO);
        EventStream<View> views = all.filter(view -> view.user() != LATE_USER);
        KeyedStream<String, Price> prices = in.events("prices", Price.class)
                .neverLeftOut()
                .timedBy(Price::at, Duration.ZERO)
                .keyBy(String.class, Price::page);
        KeyedStream<String, View> byPage = views.keyBy(String.class, View::page);
        WindowedStream<String, View, Window> pages = byPage.window(FIVE_DAYS);

        Map<String, Function<String, EventStream<?>>> steps = new TreeMap<>();
        steps.put(
                "join",
                name -> views.filter(view -> view.user() == 0)
                        .keyBy(String.class, View::page)
                        .join(prices)
                        .inner(name, String.class, LaterOperators::pair));
        steps.put(
                "within",
                name -> byPage.join(prices)
                        .within(Duration.ofDays(3), Duration.ofDays(2))
                        .inner(name, String.class, LaterOperators::pair));
        steps.put(
                "in-order",
                name -> byPage.beside(prices)
                        .inTimeOrder()
                        .process(name, Long.class, String.class, LaterOperators::number));
        steps.put(
                "forget",
                name -> views.keyBy(Long.class, View::user)
                        .inTimeOrder()
                        .forgetAfter(Duration.ofDays(2))
                        .process(name, Long.class, String.class, LaterOperators::number));
        steps.put(
                "deduplicate",
                name -> views.keyBy(Long.class, View::user)
                        .deduplicate(name, Duration.ofDays(100))
                        .map(Long.class, View::user));
        steps.put(
                "updated",
                name -> closed(pages.updatedEvery(Duration.ofHours(1)).sum(name, View::user)));
        steps.put(
                "corrected",
                name -> closed(all.keyBy(String.class, View::page)
                        .window(FIVE_DAYS)
                        .correctedFor(Duration.ofDays(100))
                        .count(name)));
        steps.put(
                "background",
                name -> byPage.processInBackground(name, Long.class, Long.class, (view, page) -> {
                            if (!view.at().isBefore(heldFrom)) {
                                new CountDownLatch(1).await();
                            }
                            page.update(page.state().orElse(0L) + 1);
                            page.emit(page.state().orElseThrow());
                        })
                        .keyBy(String.class, _ -> "all")
                        .window(Windows.tumbling(Duration.ofDays(1000)))
                        .sum("after-" + name, count -> count));
        steps.put(
                "largest",
                name -> pages.largest(name, Comparator.comparingLong(View::user))
                        .flatMap(View.class, Result::value));
        steps.put("decimals", name -> pages.sumOfDecimals(name, LaterOperators::spent));
        steps.put(
                "all",
                name -> pages.aggregate(
                        name,
                        Aggregate.all(
                                Figures.class,
                                List.of(Aggregate.count(), Aggregate.sumOfDecimals(LaterOperators::spent)))));
        steps.put(
                "scale",
                name -> views.keyBy(BigDecimal.class, view -> BigDecimal.ONE.setScale((int) view.user()))
                        .ignoringScale()
                        .window(FIVE_DAYS)
                        .count(name));
        steps.put(
                "table",
                name -> byPage.joinTable(
                        name, prices, price -> price.cents() % 2 == 1, String.class, LaterOperators::pair));

        steps.entrySet().stream()
                .map(step -> step.getValue().apply(step.getKey()).map(String.class, each -> step.getKey() + " " + each))
                .reduce(EventStream::union)
                .orElseThrow()
                .to(out.sink("results"));
    }

    /// The other updates, and so the revisions, depend on the clock.
    private static EventStream<String> closed(EventStream<Update<String, Window, Long>> updates) {
        return updates.filter(Update::closed)
                .map(String.class, each -> each.key() + " " + each.window() + " " + each.value());
    }

    private static void number(Object event, ProcessFunction.Context<?, Long, String> context) {
        context.update(context.state().orElse(0L) + 1);
        context.emit(context.state().orElseThrow() + " " + event);
    }

    private static BigDecimal spent(View view) {
        return BigDecimal.valueOf(view.user(), 2);
    }

    private static String pair(View view, Object price) {
        return view + " " + price;
    }
}
