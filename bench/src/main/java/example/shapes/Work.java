package example.shapes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The computing that all systems share. Coordinates are whole numbers, so their sums are exact in any order.
public final class Work {
    /// The coordinates of a point.
    public static final int DIMENSIONS = 8;

    /// Each coordinate is below this.
    public static final int COORDINATE_LIMIT = 1000;

    /// The steps of k-means.
    public static final int ITERATIONS = 20;

    /// The partitions of the shuffle.
    public static final int BUCKETS = 16;

    private static final int CENTRES = 8;

    /// For each centre, the sums of its points' coordinates, and then their number.
    private static final int SUMS = DIMENSIONS + 1;

    private static final int ROUNDS_OF_AN_ELEMENT = 5_000;

    private Work() {}

    /// The work for one element, of about ten microseconds.
    public static long hash(long seed) {
        return mix(seed, ROUNDS_OF_AN_ELEMENT);
    }

    /// Scrambles a number.
    public static long mix(long seed, int rounds) {
        long mixed = seed;
        for (int round = 1; round <= rounds; round++) {
            mixed = (mixed ^ (mixed >>> 31)) * 0x9E3779B97F4A7C15L + round;
        }
        return mixed;
    }

    /// The paths of the files in a folder, sorted.
    public static List<String> files(String folder) throws IOException {
        try (Stream<Path> all = Files.list(Path.of(folder))) {
            return all.map(Path::toString).sorted().toList();
        }
    }

    /// Reads the coordinates of all points in a CSV file.
    public static double[] points(String file) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of(file))) {
            return lines.flatMap(line -> Arrays.stream(line.split(",", -1)))
                    .mapToDouble(Double::parseDouble)
                    .toArray();
        }
    }

    /// Where k-means begins.
    public static double[] firstCentres() {
        return new SplittableRandom(1)
                .ints(CENTRES * (long) DIMENSIONS, 0, COORDINATE_LIMIT)
                .asDoubleStream()
                .toArray();
    }

    /// Adds each point to the sums of its nearest centre.
    public static double[] assign(double[] points, double[] centres) {
        double[] sums = new double[CENTRES * SUMS];
        for (int point = 0; point < points.length; point += DIMENSIONS) {
            add(points, point, nearest(points, point, centres), sums);
        }
        return sums;
    }

    private static int nearest(double[] points, int point, double[] centres) {
        int best = 0;
        double least = Double.MAX_VALUE;
        for (int centre = 0; centre < CENTRES; centre++) {
            double distance = 0;
            for (int axis = 0; axis < DIMENSIONS; axis++) {
                double gap = points[point + axis] - centres[centre * DIMENSIONS + axis];
                distance += gap * gap;
            }
            if (distance < least) {
                least = distance;
                best = centre;
            }
        }
        return best;
    }

    private static void add(double[] points, int point, int centre, double[] sums) {
        for (int axis = 0; axis < DIMENSIONS; axis++) {
            sums[centre * SUMS + axis] += points[point + axis];
        }
        sums[centre * SUMS + DIMENSIONS]++;
    }

    /// Merges two results of [#assign].
    public static double[] plus(double[] some, double[] others) {
        double[] sums = new double[some.length];
        Arrays.setAll(sums, i -> some[i] + others[i]);
        return sums;
    }

    /// The next centres.
    public static double[] means(double[] sums) {
        double[] centres = new double[CENTRES * DIMENSIONS];
        Arrays.setAll(centres, i -> {
            int first = i / DIMENSIONS * SUMS;
            return sums[first + i % DIMENSIONS] / Math.max(1, sums[first + DIMENSIONS]);
        });
        return centres;
    }

    /// Writes a numbered file of results, and creates its folder if that is missing.
    public static void write(String folder, int number, Collection<String> lines) throws IOException {
        Files.write(Files.createDirectories(Path.of(folder)).resolve(number + ".txt"), lines);
    }
}
