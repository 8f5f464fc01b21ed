import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Writes as many bytes as each file of a folder says: Blocks.java IN OUT
/// The first run for a file called `slow` does not end, so that it gets a copy.
class Blocks {
    @DistributedFunction(idempotent = true)
    static DataFile fill(DataFile size, String mark) throws IOException, InterruptedException {
        Path block = TaskContext.current().folder().resolve(size.name());
        try (RandomAccessFile file = new RandomAccessFile(block.toFile(), "rw")) {
            file.setLength(Long.parseLong(Files.readString(size.path())));
        }
        if (size.name().equals("slow") && new File(mark).mkdir()) {
            Thread.sleep(Duration.ofHours(1));
        }
        return DataFile.of(block);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path out = Path.of(arguments[1]);
        List<Path> sizes = Files.list(Path.of(arguments[0])).sorted().toList();
        try (DistributedRuntime runtime = DistributedRuntime.open();
                JoinScope<DataFile> scope = runtime.scope(64)) {
            scope.speculate().remember(out.resolveSibling("remembered"));
            for (InputOutcome<Path, DataFile> each : scope.eachInput(sizes, Blocks::callFor)) {
                DataFile block = each.outcome().orThrow();
                block.saveAs(out.resolve(block.name()));
            }
        }
    }

    static Call<DataFile> callFor(Path size) {
        return BlocksCalls.fill(DataFile.of(size), "begun").retrying(RetryPolicy.upTo(3));
    }
}
