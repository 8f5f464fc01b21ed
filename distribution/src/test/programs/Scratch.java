import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.*;

/// Holds a file in a child process, which has written to its own folder and to that of its call.
class Scratch {
    @OwnProcess(memory = "160MB", javaOptions = "-XX:TieredStopAtLevel=1")
    static class Child {
        @DistributedFunction
        static void hold(DataFile input) throws IOException, InterruptedException {
            Files.createTempFile("own", "");
            input.saveAs(TaskContext.current().folder().resolve("copy"));
            System.out.println("it holds " + input.name());
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            runtime.spawn(Scratch_ChildCalls.hold(DataFile.of(Path.of(arguments[0])))).join();
        }
    }
}
