package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.simulation.MemorySink;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NumberKeysTest {
    record Price(String currency, Optional<BigDecimal> amount, double rate) {}

    private static StreamProgram counting(UnaryOperator<KeyedStream<Price, Price>> option) {
        return (in, out) -> option.apply(in.events("in", Price.class)
                        .timedByMillis(_ -> 0, Duration.ZERO)
                        .keyBy(Price.class, price -> price))
                .window(Windows.tumbling(ofSeconds(1)))
                .count("n")
                .to(out.sink("out"));
    }

    private static Price price(String amount, double rate) {
        return new Price("EUR", Optional.of(new BigDecimal(amount)), rate);
    }

    private static void assertCounts(Map<Price, Integer> expected, StreamProgram program) {
        try (var job = StreamSimulation.of(program, 1)) {
            Stream.of(price("1.5", 0.0), price("1.50", 0.0), price("1.50", -0.0), price("100.0", 1), price("1E+2", 1))
                    .forEach(price -> job.send("in", price));
            job.finish();
            assertSameBag(
                    expected.entrySet().stream()
                            .map(each -> new Count<>(each.getKey(), Window.of(0, 1000), each.getValue()))
                            .toList(),
                    job.received("out"),
                    "");
        }
    }

    private static List<String> notes(StreamProgram program) {
        return StreamJob.of(program)
                .source("in", Generator.of(_ -> price("1", 1)))
                .sink("out", new MemorySink())
                .dryRun()
                .notes();
    }

    @Test
    void bothZerosAreOneKeyAndScalesDifferWithANote() {
        assertCounts(
                Map.of(price("1.5", 0), 1, price("1.50", 0), 2, price("100.0", 1), 1, price("1E+2", 1), 1),
                counting(keyed -> keyed));
        assertHas(notes(counting(keyed -> keyed)), "tell 1.5 from 1.50; call ignoringScale()");
    }

    @Test
    void ignoringScaleEachValueIsOneKey() {
        assertCounts(Map.of(price("1.5", 0), 3, price("100", 1), 2), counting(KeyedStream::ignoringScale));
        assertFalse(notes(counting(KeyedStream::ignoringScale)).toString().contains("1.50"));
    }
}
