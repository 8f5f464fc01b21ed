import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;

/// Lets two workers spend 2 s on each file, and prints the batch's time relative to that: SlowCopies.java IN OUT
class SlowCopies {
    static final int SECONDS = 2;

    @DistributedFunction(idempotent = true, maxPerNode = 1)
    static DataFile copy(DataFile file) throws IOException, InterruptedException {
        Thread.sleep(Duration.ofSeconds(SECONDS));
        return file.saveAs(TaskContext.current().folder().resolve(file.name()));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String out = arguments[1];
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            while (runtime.nodes().stream().filter(NodeInfo::runsCalls).count() < 2) {
                Thread.sleep(50);
            }
            long begun = System.nanoTime();
            List<DataFile> files = DataFile.list(arguments[0]);
            try (Pipeline pipeline = Pipeline.on(runtime).remember(out + "/.remembered")) {
                pipeline.forEach(files, SlowCopiesCalls::copy, (_, copy) -> copy.saveAs(out + "/" + copy.name()));
            }
            IO.println("ratio " + (System.nanoTime() - begun) / 1e9 / (files.size() * SECONDS / 2.0));
        }
    }
}
