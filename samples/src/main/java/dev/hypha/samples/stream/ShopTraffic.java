package dev.hypha.samples.stream;

import static dev.hypha.samples.stream.ViewColumns.AT;
import static dev.hypha.samples.stream.ViewColumns.PAGE;
import static dev.hypha.samples.stream.ViewColumns.USER;

import dev.hypha.stream.EventStream;
import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A slow stream without an end, to look at in the console. It invents its views, and logs its results.
final class ShopTraffic implements StreamProgram {
    private static final Logger LOG = LoggerFactory.getLogger(ShopTraffic.class);
    private static final List<String> PAGES = List.of("/", "/", "/search", "/product", "/cart");

    @Override
    public void define(Inputs in, Outputs out) {
        EventStream<View> views = in.events(
                        "views", View.class, Generator.of(ShopTraffic::view).perSecond(40))
                .timedBy(AT, Duration.ofSeconds(2));
        views.keyBy(PAGE)
                .window(Windows.tumbling(Duration.ofSeconds(10)))
                .lateTo(out.sink("late", log()))
                .count("views-by-page")
                .to(out.sink("counts", log()));
        views.filter(view -> view.page().equals("/cart"))
                .keyBy(PAGE)
                .window(Windows.sliding(Duration.ofMinutes(5), Duration.ofMinutes(1)))
                .distinct("buyers", USER)
                .to(out.sink("carts", log()));
    }

    private static View view(long number) {
        SplittableRandom random = new SplittableRandom(number);
        return new View(
                PAGES.get(random.nextInt(PAGES.size())),
                random.nextInt(500),
                Instant.now().minusSeconds(random.nextInt(200) == 0 ? 30 : 0));
    }

    private static <T> Sink<T> log() {
        return _ -> results -> results.forEach(result -> LOG.debug("{}", result));
    }
}
