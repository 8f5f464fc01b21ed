import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// The batch of TransferSpeed, with the programs that GNU parallel runs there: Copies FOLDER SECONDS
class Copies {
    @DistributedFunction(idempotent = true, processors = 1)
    static DataFile copy(DataFile file, double seconds) throws IOException, InterruptedException {
        TaskContext task = TaskContext.current();
        if (seconds > 0) task.run("sleep", seconds);
        task.run("cp", file, file.name() + ".out");
        return DataFile.of(task.folder().resolve(file.name() + ".out"));
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        List<File> files = List.of(folder.toFile().listFiles());
        double seconds = Double.parseDouble(arguments[1]);
        try (DistributedRuntime runtime = DistributedRuntime.open(); JoinScope<DataFile> scope = runtime.scope()) {
            long begun = System.nanoTime();
            for (var each : scope.each(files, file -> CopiesCalls.copy(DataFile.of(file.toPath()), seconds))) {
                each.orThrow().saveAs(folder.resolve(each.orThrow().name()));
            }
            System.out.println("the batch took " + (System.nanoTime() - begun) / 1e9 + " s");
        }
    }
}
