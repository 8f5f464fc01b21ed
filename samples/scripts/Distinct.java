import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.*;

/// Writes the distinct lines of a folder's files to 64 files of another folder: hypha run Distinct.java IN OUT
/// Equal lines meet in one bucket, whose distinct lines must fit a worker's heap. For more data, use more buckets.
class Distinct {
    @DistributedFunction(idempotent = true)
    static Buckets<String> split(DataFile file) throws IOException {
        return Buckets.of(Files.lines(file.path()), line -> line, 64);
    }

    @DistributedFunction(idempotent = true)
    static DataFile distinct(Bucket<String> lines) throws IOException {
        Path part = TaskContext.current().folder().resolve("part-" + lines.number() + ".txt");
        Files.write(part, lines.stream().distinct().toList());
        return DataFile.of(part);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Path> files = Files.list(Path.of(arguments[0])).sorted().toList();
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime)) {
            List<Bucket<String>> buckets = pipeline.shuffle(files, file -> DistinctCalls.split(DataFile.of(file)));
            pipeline.forEach(buckets, DistinctCalls::distinct, (_, it) -> it.saveAs(Path.of(arguments[1], it.name())));
        }
    }
}
