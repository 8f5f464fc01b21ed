package dev.hypha.bench.endurance;

import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/// Counts endless events in windows of a second. Each window has keys of its own, so state that stays behind grows.
public final class SoakProgram implements StreamExtension {
    static final int KEYS = 100;
    static final int PER_SECOND = 1000;

    /// An event.
    record Tick(long key, long millis) {}

    /// Called by the service loader.
    public SoakProgram() {}

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of("soak", options -> counting(Path.of(options.text("output"))));
    }

    private static StreamProgram counting(Path output) {
        Generator<Tick> ticks = Generator.of(number -> new Tick(number / PER_SECOND * KEYS + number % KEYS, number));
        return (in, out) -> in.events("ticks", Tick.class, ticks.perSecond(PER_SECOND))
                .neverLeftOut()
                .timedByMillis(Tick::millis, Duration.ZERO)
                .keyBy(Long.class, Tick::key)
                .window(Windows.tumbling(Duration.ofSeconds(1)))
                .count("counts")
                .to(out.sink("counts", FileSink.into(output)));
    }
}
