package example.shapes;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Runs jobs in the caller of a system, each twice, and prints a [Pass] each time.
public final class Meter {
    private static final int PASSES = 2;
    private static final Pattern BYTES = Pattern.compile("bytes_(?:acked|received):(\\d+)");

    /// What one execution of a job has taken.
    ///
    /// @param job its name
    /// @param seconds without the check of its result
    /// @param callerBytes sent and received by the caller over TCP; NaN without a connection, or without `ss`
    /// @param digest equal for equal results
    public record Pass(String job, double seconds, double callerBytes, String digest) {
        private static final String MARK = "pass: ";

        /// Finds the passes in what a program has printed.
        public static List<Pass> allIn(String output) {
            return output.lines()
                    .filter(line -> line.startsWith(MARK))
                    .map(line -> line.substring(MARK.length()).split(" ", -1))
                    .map(words ->
                            new Pass(words[0], Double.parseDouble(words[1]), Double.parseDouble(words[2]), words[3]))
                    .toList();
        }

        private void print() {
            System.out.println(MARK + job + " " + seconds + " " + callerBytes + " " + digest);
        }
    }

    private interface Digest<R> {
        Object of(R result) throws IOException;
    }

    private Meter() {}

    /// Measures a system.
    ///
    /// @param jobs its implementation
    /// @param arguments the folder of the inputs, the number of elements, and the names of jobs
    public static void run(Jobs jobs, String[] arguments) throws Exception {
        Path data = Path.of(arguments[0]);
        long elements = Long.parseLong(arguments[1]);
        String input = data.resolve("distinct").toString();
        String output = data.resolve("output").toString();
        for (String job : List.of(arguments).subList(2, arguments.length)) {
            switch (job) {
                case "elements" -> {
                    List<Long> seeds = LongStream.range(0, elements).boxed().toList();
                    measure(job, () -> jobs.elements(seeds), List::hashCode);
                }
                case "kmeans" -> {
                    List<String> files = Work.files(data.resolve("kmeans").toString());
                    measure(job, () -> jobs.kMeans(files), Arrays::hashCode);
                }
                case "distinct" -> {
                    Callable<String> work = () -> {
                        jobs.distinct(input, output);
                        return output;
                    };
                    measure(job, work, Meter::digestAndDelete);
                }
                default -> throw new IllegalArgumentException("there is no job '" + job + "'");
            }
        }
    }

    private static <R> void measure(String job, Callable<R> work, Digest<R> digest) throws Exception {
        for (int pass = 0; pass < PASSES; pass++) {
            double bytesBefore = bytesOfOwnConnections();
            long begun = System.nanoTime();
            R result = work.call();
            double seconds = (System.nanoTime() - begun) / 1e9;
            double bytes = bytesOfOwnConnections() - bytesBefore;
            new Pass(job, seconds, bytes, digest.of(result).toString()).print();
        }
    }

    /// Asks the kernel, which counts alike for all systems.
    private static double bytesOfOwnConnections() {
        String own = "pid=" + ProcessHandle.current().pid() + ",";
        try (BufferedReader sockets =
                new ProcessBuilder("ss", "-tinpHO").start().inputReader()) {
            return sockets.lines()
                    .filter(socket -> socket.contains(own))
                    .flatMap(socket -> BYTES.matcher(socket).results())
                    .mapToDouble(count -> Double.parseDouble(count.group(1)))
                    .reduce(Double::sum)
                    .orElse(Double.NaN);
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /// The number of lines in a folder, and a sum that does not depend on their order.
    private static String digestAndDelete(String folder) throws IOException {
        long count = 0;
        long sum = 0;
        for (String name : Work.files(folder)) {
            Path file = Path.of(name);
            if (!name.endsWith(".crc")) { // Spark's checksums
                try (Stream<String> lines = Files.lines(file)) {
                    var hashes = lines.mapToLong(line -> Work.mix(line.hashCode(), 2))
                            .summaryStatistics();
                    count += hashes.getCount();
                    sum += hashes.getSum();
                }
            }
            Files.delete(file);
        }
        Files.delete(Path.of(folder));
        return count + "/" + Long.toHexString(sum);
    }
}
