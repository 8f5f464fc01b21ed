package shop;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A batch in child processes, one of whose inputs ends its child.
@OwnProcess(memory = "256MB", javaOptions = "-XX:TieredStopAtLevel=1")
public class Scans {
    @DistributedFunction
    static int read(int page) {
        if (page < 0) {
            Runtime.getRuntime().halt(3);
        }
        return page;
    }

    /// @param arguments the nodes that each get the bad input
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out)
            throws InterruptedException {
        List<JoinHandle<Integer>> good = IntStream.rangeClosed(1, 100)
                .mapToObj(page -> runtime.spawn(ScansCalls.read(page)))
                .toList();
        for (String node : arguments) {
            Placement there = Placement.onNode(new NodeId(node));
            JoinHandle<Integer> bad = runtime.spawn(ScansCalls.read(-1).on(there));
            out.accept(node + " ends the bad one as " + outcomeOf(bad));
            out.accept(node + " then reads " + outcomeOf(runtime.spawn(ScansCalls.read(7).on(there))));
        }
        int sum = 0;
        for (JoinHandle<Integer> each : good) {
            sum += each.join();
        }
        out.accept("the sum is " + sum);
    }

    private static Object outcomeOf(JoinHandle<Integer> call) throws InterruptedException {
        try {
            return call.join();
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }
}
