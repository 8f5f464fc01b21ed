import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;

/// Compresses each file of a folder or of a bucket's prefix: hypha run Compress.java s3://logs/in s3://logs/out
class Compress {
    @DistributedFunction(idempotent = true)
    static DataFile gzip(DataFile file) throws IOException {
        Path packed = TaskContext.current().folder().resolve(file.name() + ".gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed), 1 << 16)) {
            Files.copy(file.path(), out);
        }
        return DataFile.of(packed);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<DataFile> files = DataFile.list(arguments[0]);
        String out = arguments[1];
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).remember(out + "/.remembered")) {
            pipeline.forEach(files, CompressCalls::gzip, (_, packed) -> packed.saveAs(out + "/" + packed.name()));
        }
    }
}
