package shop;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A client that spawns calls that compute, and then asks the nodes which of them they have begun.
public class Batch {
    private static final Queue<Integer> BEGUN = new ConcurrentLinkedQueue<>();

    /// Some calls are long, so that others wait behind them while another node runs out of work.
    @DistributedFunction
    static int square(int number) {
        BEGUN.add(number);
        long end = System.nanoTime() + (number % 20 == 0 ? 200 : 10) * 1_000_000L;
        while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
        }
        return number * number;
    }

    @DistributedFunction
    static List<Integer> takeBegun() {
        List<Integer> numbers = new ArrayList<>();
        for (Integer each = BEGUN.poll(); each != null; each = BEGUN.poll()) {
            numbers.add(each);
        }
        return numbers;
    }

    /// @param arguments the number of nodes and the number of calls
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        List<NodeId> nodes = Main.nodes(runtime, Integer.parseInt(arguments.get(0)));
        // This also connects to all nodes, so that each can get a share.
        out.accept("begun before: " + begunOn(nodes, runtime).stream().flatMap(List::stream).toList());
        List<JoinHandle<Integer>> calls = IntStream.range(0, Integer.parseInt(arguments.get(1)))
                .mapToObj(number -> runtime.spawn(BatchCalls.square(number)))
                .toList();
        List<Integer> results = new ArrayList<>();
        for (JoinHandle<Integer> each : calls) {
            results.add(each.join());
        }
        List<List<Integer>> begun = begunOn(nodes, runtime);
        out.accept("results: " + results);
        out.accept("begun: " + begun.stream().flatMap(List::stream).sorted().toList());
        out.accept("idle nodes: " + begun.stream().filter(List::isEmpty).count());
    }

    private static List<List<Integer>> begunOn(List<NodeId> nodes, ClusterRuntime runtime) throws InterruptedException {
        List<List<Integer>> begun = new ArrayList<>();
        for (NodeId node : nodes) {
            begun.add(runtime.spawn(BatchCalls.takeBegun().on(Placement.onNode(node))).join());
        }
        return begun;
    }
}
