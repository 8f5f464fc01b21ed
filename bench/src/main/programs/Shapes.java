import module java.base;
import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.*;
import example.shapes.*;

/// The program of ShapeSpeed: its jobs as pipelines.
class Shapes implements Jobs {
    private final DistributedRuntime runtime;

    Shapes(DistributedRuntime runtime) {
        this.runtime = runtime;
    }

    public static void main(String[] arguments) throws Exception {
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            Meter.run(new Shapes(runtime), arguments);
        }
    }

    @DistributedFunction(idempotent = true)
    static List<Long> hash(List<Long> seeds) {
        return seeds.stream().map(Work::hash).toList();
    }

    @Override
    public List<Long> elements(List<Long> seeds) throws InterruptedException {
        try (Pipeline pipeline = Pipeline.on(runtime)) {
            return pipeline.mapInChunks(seeds, ShapesCalls::hash);
        }
    }

    @DistributedFunction(idempotent = true)
    static Kept<double[]> load(String file) throws IOException {
        return Kept.of(Work.points(file));
    }

    @DistributedFunction(idempotent = true)
    static double[] assign(Kept<double[]> points, double[] centres) {
        return Work.assign(points.get(), centres);
    }

    @Override
    public double[] kMeans(List<String> files) throws InterruptedException {
        try (Pipeline pipeline = Pipeline.on(runtime)) {
            List<Kept<double[]>> parts = pipeline.map(files, ShapesCalls::load);
            double[] centres = Work.firstCentres();
            for (int i = 0; i < Work.ITERATIONS; i++) {
                double[] now = centres;
                centres = Work.means(pipeline.reduce(parts, part -> ShapesCalls.assign(part, now), Work::plus));
            }
            return centres;
        }
    }

    @DistributedFunction(idempotent = true)
    static Buckets<String> split(String file) throws IOException {
        return Buckets.of(Files.lines(Path.of(file)), line -> line, Work.BUCKETS);
    }

    @DistributedFunction(idempotent = true)
    static void writeDistinct(Bucket<String> lines, String output) throws IOException {
        Work.write(output, lines.number(), lines.stream().collect(Collectors.toSet()));
    }

    @Override
    public void distinct(String input, String output) throws IOException, InterruptedException {
        try (Pipeline pipeline = Pipeline.on(runtime)) {
            List<Bucket<String>> buckets = pipeline.shuffle(Work.files(input), ShapesCalls::split);
            pipeline.map(buckets, bucket -> ShapesCalls.writeDistinct(bucket, output));
        }
    }
}
