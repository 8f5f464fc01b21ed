package dev.hypha.bench.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The results of five runs of several systems. They take turns, and each run begins with another system, so that a
/// machine whose speed drifts favours none.
///
/// @param bySystem in the order of the systems; the first is compared with the others
public record Runs<T>(List<List<T>> bySystem) {
    private static final int COUNT = Size.of(Integer.getInteger("hypha.bench.turns", 5), 1);
    private static final Path PROCESSORS = Path.of("/proc/cpuinfo");

    /// One run of one system.
    @FunctionalInterface
    public interface Measurement<S, T> {
        T of(S system) throws Exception;
    }

    public static <S, T> Runs<T> alternate(List<S> systems, Measurement<S, T> measurement) throws Exception {
        List<List<T>> results =
                systems.stream().<List<T>>map(_ -> new ArrayList<>()).toList();
        for (int run = 0; run < COUNT; run++) {
            for (int turn = 0; turn < systems.size(); turn++) {
                int system = (run + turn) % systems.size();
                results.get(system).add(measurement.of(systems.get(system)));
            }
        }
        return new Runs<>(results);
    }

    /// Prints the method and the machine.
    public static void describe() throws IOException {
        String processor = (Files.exists(PROCESSORS) ? Files.readAllLines(PROCESSORS) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith("model name"))
                        .map(line -> line.replaceFirst(".*?: ", ""))
                        .findFirst()
                        .orElse(System.getProperty("os.arch"));
        System.out.printf(
                "Median and range of %d alternating runs, on %d cores of %s, with JDK %s.%n",
                COUNT, Runtime.getRuntime().availableProcessors(), processor, System.getProperty("java.version"));
    }

    public double median(int system, Function<T, Double> figure) {
        return Figures.median(values(system, figure));
    }

    /// The median and the range, such as `1.10 (1.05 to 1.21)`.
    public String spread(int system, Function<T, Double> figure) {
        return spread(values(system, figure));
    }

    private static String spread(List<Double> values) {
        return "%s (%s to %s)"
                .formatted(
                        Figures.text(Figures.median(values)),
                        Figures.text(Collections.min(values)),
                        Figures.text(Collections.max(values)));
    }

    /// The same of the first system's figure, divided by that of another in the same run.
    public String ratioTo(int system, Function<T, Double> figure) {
        List<Double> first = values(0, figure);
        List<Double> other = values(system, figure);
        return system == 0
                ? ""
                : spread(IntStream.range(0, first.size())
                        .mapToObj(run -> first.get(run) / other.get(run))
                        .toList());
    }

    private List<Double> values(int system, Function<T, Double> figure) {
        return bySystem.get(system).stream().map(figure).toList();
    }
}
