import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Skips failures, and then writes a total. Ctrl-C comes first, and reaches all processes of its group.
public class Total {
    @DistributedFunction
    static int count(int input, long group) throws Exception {
        if (input == 2) {
            new ProcessBuilder("kill", "-INT", "--", "-" + group).start();
            Thread.sleep(Duration.ofHours(1));
        }
        return 1;
    }

    public static void main(String[] arguments) throws Exception {
        Files.writeString(Path.of("total.txt"), "the former total");
        DistributedRuntime runtime = DistributedRuntime.open();
        Runtime.getRuntime().addShutdownHook(new Thread(new FutureTask<>(
                () -> Files.writeString(Path.of("hook.txt"), "counted " + runtime.spawn(TotalCalls.count(0, 0)).join()))));
        int sum = 0;
        for (int input = 1; input <= 2; input++) {
            if (runtime.spawn(TotalCalls.count(input, ProcessHandle.current().pid())).outcome() instanceof Outcome.Success(var count)) {
                sum += count;
            }
        }
        Files.writeString(Path.of("total.txt"), String.valueOf(sum));
    }
}
