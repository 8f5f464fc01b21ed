package shop;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import java.util.List;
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

    /// @param arguments an endpoint, and the nodes that each get the bad input
    public static void main(String[] arguments) throws InterruptedException {
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(arguments[0])
                .connectTimeout(Duration.ofMinutes(2))
                .start()) {
            List<JoinHandle<Integer>> good = IntStream.rangeClosed(1, 100)
                    .mapToObj(page -> runtime.spawn(ScansCalls.read(page)))
                    .toList();
            for (String node : List.of(arguments).subList(1, arguments.length)) {
                Placement there = Placement.onNode(new NodeId(node));
                JoinHandle<Integer> bad = runtime.spawn(ScansCalls.read(-1).on(there));
                System.out.println(node + " ends the bad one as " + outcomeOf(bad));
                System.out.println(node + " then reads " + outcomeOf(runtime.spawn(ScansCalls.read(7).on(there))));
            }
            int sum = 0;
            for (JoinHandle<Integer> each : good) {
                sum += each.join();
            }
            System.out.println("the sum is " + sum);
        }
    }

    private static Object outcomeOf(JoinHandle<Integer> call) throws InterruptedException {
        try {
            return call.join();
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }
}
