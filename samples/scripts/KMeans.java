import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.*;

/// Finds K clusters in a folder of CSV files, which have a point in each line: hypha run KMeans.java IN K
/// Each file is parsed once, and its points stay on that worker. Only centres and sums travel in the 20 rounds.
class KMeans {
    @DistributedFunction(idempotent = true)
    static Kept<double[][]> load(DataFile file) throws IOException {
        return Kept.of(parse(file.path(), Integer.MAX_VALUE));
    }

    @DistributedFunction(idempotent = true)
    static double[][] assign(Kept<double[][]> points, double[][] centres) {
        return sumByNearest(points.get(), centres);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Path> files = Files.list(Path.of(arguments[0])).sorted().toList();
        double[][] centres = parse(files.getFirst(), Integer.parseInt(arguments[1]));
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime)) {
            List<Kept<double[][]>> parts = pipeline.map(files, file -> KMeansCalls.load(DataFile.of(file)));
            for (int round = 0; round < 20; round++) {
                moveToMeans(centres, pipeline.reduce(parts, part -> KMeansCalls.assign(part, centres), KMeans::plus));
            }
        }
        Stream.of(centres).map(Arrays::toString).forEach(IO::println);
    }

    // ---- the computing, which is plain Java

    static double[][] parse(Path file, int pointsMax) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> !line.isBlank())
                    .limit(pointsMax)
                    .map(KMeans::parsePoint)
                    .toArray(double[][]::new);
        }
    }

    static double[] parsePoint(String line) {
        return Stream.of(line.split(",")).mapToDouble(Double::parseDouble).toArray();
    }

    /// Returns a row for each centre: the sums of its points' coordinates, and then the number of these points.
    static double[][] sumByNearest(double[][] points, double[][] centres) {
        double[][] sums = new double[centres.length][centres[0].length + 1];
        for (double[] point : points) {
            double[] sum = sums[nearest(point, centres)];
            for (int axis = 0; axis < point.length; axis++) {
                sum[axis] += point[axis];
            }
            sum[point.length]++;
        }
        return sums;
    }

    static int nearest(double[] point, double[][] centres) {
        int nearest = 0;
        double least = Double.POSITIVE_INFINITY;
        for (int centre = 0; centre < centres.length; centre++) {
            double squares = 0;
            for (int axis = 0; axis < point.length; axis++) {
                double difference = point[axis] - centres[centre][axis];
                squares += difference * difference;
            }
            if (squares < least) {
                least = squares;
                nearest = centre;
            }
        }
        return nearest;
    }

    static double[][] plus(double[][] sums, double[][] more) {
        for (int centre = 0; centre < sums.length; centre++) {
            for (int column = 0; column < sums[centre].length; column++) {
                sums[centre][column] += more[centre][column];
            }
        }
        return sums;
    }

    /// A centre without points stays where it is.
    static void moveToMeans(double[][] centres, double[][] sums) {
        for (int centre = 0; centre < centres.length; centre++) {
            double[] sum = sums[centre];
            double count = sum[sum.length - 1];
            if (count > 0) {
                Arrays.setAll(centres[centre], axis -> sum[axis] / count);
            }
        }
    }
}
