import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Lets each of some workers write a file in capitals: Shouts.java FILE OUT WORKER...
class Shouts {
    @DistributedFunction(idempotent = true)
    static DataFile shout(DataFile text) throws IOException {
        String loud = Files.readString(text.path()).toUpperCase(Locale.ROOT);
        IO.println("reads " + text.path());
        return DataFile.of(Files.writeString(TaskContext.current().folder().resolve("loud"), loud));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        DataFile text = DataFile.of(Path.of(arguments[0]));
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            for (String worker : List.of(arguments).subList(2, arguments.length)) {
                runtime.spawn(ShoutsCalls.shout(text).on(Placement.onNode(new NodeId(worker))))
                        .join()
                        .saveAs(Path.of(arguments[1], worker));
            }
        }
    }
}
