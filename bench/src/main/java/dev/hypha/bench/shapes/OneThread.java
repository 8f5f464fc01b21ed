package dev.hypha.bench.shapes;

import example.shapes.Jobs;
import example.shapes.Meter;
import example.shapes.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The jobs on one thread: the baseline, and the right results.
final class OneThread implements Jobs {
    private OneThread() {}

    static void main(String[] arguments) throws Exception {
        Meter.run(new OneThread(), arguments);
    }

    @Override
    public List<Long> elements(List<Long> seeds) {
        return seeds.stream().map(Work::hash).toList();
    }

    @Override
    public double[] kMeans(List<String> files) throws IOException {
        List<double[]> parts = new ArrayList<>();
        for (String file : files) {
            parts.add(Work.points(file));
        }
        double[] centres = Work.firstCentres();
        for (int i = 0; i < Work.ITERATIONS; i++) {
            double[] now = centres;
            centres = Work.means(parts.stream()
                    .map(part -> Work.assign(part, now))
                    .reduce(Work::plus)
                    .orElseThrow());
        }
        return centres;
    }

    @Override
    public void distinct(String input, String output) throws IOException {
        Set<String> distinct = new HashSet<>();
        for (String file : Work.files(input)) {
            try (Stream<String> lines = Files.lines(Path.of(file))) {
                lines.forEach(distinct::add);
            }
        }
        Work.write(output, 0, distinct);
    }
}
