package shop;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A client of either state.
public class Main {
    private static final int ROUNDS = 20;

    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        out.accept(
                switch (arguments.get(0)) {
                    case "walk" -> walk(runtime, arguments.get(1), out);
                    case "load" -> load(runtime, Path.of(arguments.get(1)), out);
                    case "echo" -> echo(runtime, nodes(runtime, Integer.parseInt(arguments.get(1))));
                    default -> count(runtime, nodes(runtime, Integer.parseInt(arguments.get(1))));
                });
    }

    /// Waits until all nodes are in view.
    static List<NodeId> nodes(ClusterRuntime runtime, int expected) throws InterruptedException {
        while (true) {
            List<NodeId> active = runtime.nodes().stream()
                    .filter(node -> node.state() == NodeInfo.State.ACTIVE && node.runsCalls())
                    .map(NodeInfo::id)
                    .toList();
            if (active.size() == expected) {
                return active;
            }
            Thread.sleep(5);
        }
    }

    /// Has a task run that another node takes over.
    private static String walk(ClusterRuntime runtime, String folder, Consumer<String> out) throws Exception {
        JoinHandle<Orders.Steps> walk = runtime.spawn(OrdersCalls.walk(100, folder));
        out.accept("sees " + nodes(runtime, 2));
        return "walked " + walk.join();
    }

    /// Calls wherever there is room, until there is a file `stop`.
    private static String load(ClusterRuntime runtime, Path folder, Consumer<String> out) throws Exception {
        int calls = 0;
        List<String> lostOn = new ArrayList<>();
        List<Order> sent = orders(10);
        while (!Files.exists(folder.resolve("stop"))) {
            List<JoinHandle<List<Order>>> under = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                under.add(runtime.spawn(OrdersCalls.same(sent)));
            }
            for (JoinHandle<List<Order>> each : under) {
                try {
                    same(sent, each.join(), new NodeId("any"));
                    calls++;
                } catch (CallFailedException e) {
                    if (!(e.failure() instanceof Failure.Lost lost)) {
                        throw e;
                    }
                    lostOn.add(lost.node().name());
                }
            }
            if (calls == 100) {
                out.accept("under load");
            }
        }
        return calls + " calls were right; lost on " + lostOn;
    }

    private static List<Order> orders(int size) {
        List<Order> orders = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            orders.add(Order.sample(i));
        }
        return orders;
    }

    /// Sends records to every node, also by way of every other, and looks whether they come back the same.
    private static String echo(ClusterRuntime runtime, List<NodeId> nodes) throws InterruptedException {
        int calls = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<Order> sent = orders(round);
            for (NodeId node : nodes) {
                same(sent, runtime.spawn(OrdersCalls.same(sent).on(Placement.onNode(node))).join(), node);
                List<Order> sorted = new ArrayList<>();
                runtime.spawn(OrdersCalls.byItem(sent).on(Placement.onNode(node)))
                        .join()
                        .values()
                        .forEach(sorted::addAll);
                sorted.sort((one, other) -> one.pieces() - other.pieces());
                same(sent, sorted, node);
                for (NodeId other : nodes) {
                    same(
                            sent,
                            runtime.spawn(OrdersCalls.via(sent, other.name()).on(Placement.onNode(node)))
                                    .join(),
                            node);
                }
                calls += 2 + nodes.size();
            }
        }
        return calls + " calls were right";
    }

    private static void same(List<Order> sent, List<Order> got, NodeId node) {
        if (!sent.equals(got)) {
            throw new AssertionError("by " + node + ": sent " + sent + ", got " + got);
        }
    }

    /// Has every node read records that it may know in another version.
    private static String count(ClusterRuntime runtime, List<NodeId> nodes) throws InterruptedException {
        int calls = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (NodeId node : nodes) {
                String got = runtime.spawn(OrdersCalls.labels(orders(round)).on(Placement.onNode(node)))
                        .join();
                String expected = Orders.labels(orders(round));
                if (!got.equals(expected)) {
                    throw new AssertionError("by " + node + ": " + got + " in place of " + expected);
                }
                calls++;
            }
        }
        return calls + " calls were right";
    }
}
