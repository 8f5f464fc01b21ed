package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Inputs for the samples `KMeans.java` and `Distinct.java`, and the plain computations that they must equal.
final class PipelineSamples {
    static final Path K_MEANS = Programs.HOME.resolve("samples/scripts/KMeans.java");
    static final Path DISTINCT = Programs.HOME.resolve("samples/scripts/Distinct.java");
    static final int CLUSTERS = 5;

    private static final int ROUNDS = 20;
    private static final int FILES = 8;
    private static final int LINES_PER_FILE = Trial.size(500, 50_000);

    private final Path folder;
    private final List<String> lines = new ArrayList<>();

    /// Writes the folder `in`, which suits both samples. Its points have whole coordinates, so their sums are exact
    /// in any order, and many of them occur more than once.
    PipelineSamples(Path folder) throws IOException {
        this.folder = folder;
        Path in = Files.createDirectory(folder.resolve("in"));
        Random random = new Random(Trial.SEED);
        int width = (int) Math.sqrt(FILES * LINES_PER_FILE);
        for (int file = 0; file < FILES; file++) {
            List<String> points = Stream.generate(() -> random.nextInt(width) + "," + random.nextInt(width))
                    .limit(LINES_PER_FILE)
                    .toList();
            Files.write(in.resolve(file + ".csv"), points);
            lines.addAll(points);
        }
    }

    /// Waits for the end of `KMeans in CLUSTERS`.
    void assertCentresAreRight(ChildJvm kMeans) throws InterruptedException {
        String output = kMeans.endsWith(0);
        List<String> printed =
                output.lines().filter(line -> line.matches("\\[\\d.*]")).toList();
        assertEquals(plainCentres().stream().map(Arrays::toString).toList(), printed, output);
    }

    /// Waits for the end of `Distinct in out`.
    void assertDistinctLinesAreRight(ChildJvm distinct) throws InterruptedException, IOException {
        distinct.endsWith(0);
        List<String> written = new ArrayList<>();
        try (Stream<Path> parts = Files.list(folder.resolve("out"))) {
            for (Path each : parts.toList()) {
                written.addAll(Files.readAllLines(each));
            }
        }
        assertEquals(
                lines.stream().distinct().sorted().toList(),
                written.stream().sorted().toList());
    }

    private List<double[]> plainCentres() {
        List<double[]> points = lines.stream()
                .map(line -> Stream.of(line.split(",", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .toList();
        List<double[]> centres = new ArrayList<>(points.subList(0, CLUSTERS));
        for (int round = 0; round < ROUNDS; round++) {
            Map<Integer, List<double[]>> clusters =
                    points.stream().collect(Collectors.groupingBy(point -> nearest(point, centres)));
            clusters.forEach((centre, own) -> centres.set(centre, new double[] {mean(own, 0), mean(own, 1)}));
        }
        return centres;
    }

    private static int nearest(double[] point, List<double[]> centres) {
        return IntStream.range(0, centres.size())
                .boxed()
                .min(Comparator.comparingDouble(centre -> squaredDistance(point, centres.get(centre))))
                .orElseThrow();
    }

    private static double squaredDistance(double[] one, double[] other) {
        double x = one[0] - other[0];
        double y = one[1] - other[1];
        return x * x + y * y;
    }

    private static double mean(List<double[]> points, int axis) {
        return points.stream().mapToDouble(point -> point[axis]).sum() / points.size();
    }
}
