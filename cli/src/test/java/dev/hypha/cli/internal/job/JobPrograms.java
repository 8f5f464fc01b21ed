package dev.hypha.cli.internal.job;

import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.FunctionSink;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/// The stream program of the tests of `hypha job`.
public final class JobPrograms implements StreamExtension {
    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of(
                "calls",
                _ -> (in, out) -> in.events(
                                "ticks", Long.class, Generator.of(n -> n).perSecond(20))
                        .to(out.sink("receipts", FunctionSink.calling(_ -> ReceiptsCalls.send()))),
                "ticks",
                options -> ticks(
                        options.text("state", "per-digit"),
                        options.number("events", 1, 999_999_999, 999_999_999),
                        options.text("sink", "good").equals("bad")));
    }

    private static StreamProgram ticks(String state, long events, boolean fails) {
        return (in, out) -> in.events(
                        "ticks", Long.class, Generator.of(n -> n).limit(events).perSecond(500))
                .timedByMillis(n -> n, Duration.ZERO)
                .keyBy(Long.class, n -> n % 10)
                .window(Windows.tumbling(Duration.ofMillis(100)))
                .count(state)
                .to(out.sink("counts", _ -> _ -> {
                    if (fails) {
                        throw new IllegalStateException("bad key \033[2J\007 here");
                    }
                }));
    }
}
