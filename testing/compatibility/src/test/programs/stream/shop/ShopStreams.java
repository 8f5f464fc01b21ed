package shop;

import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/// The stream that the nodes of all states with streams run.
public class ShopStreams implements StreamExtension {
    public record Visit(String page, long millis) {}

    public record Visited(String page, long end, long visits) {}

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of("visits", options -> (in, out) -> in.events("visits", Visit.class)
                .neverLeftOut()
                .timedByMillis(Visit::millis, Duration.ZERO)
                .keyBy(String.class, Visit::page)
                .window(Windows.sliding(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .count("by-page")
                .map(Visited.class, it -> new Visited(it.key(), it.window().end().getEpochSecond(), it.count()))
                .to(out.sink("counts")));
    }
}
