package shop;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What the nodes of both states run.
public class Orders {
    /// How far [#walk] is.
    public record Steps(List<String> nodes, long sum, int next) {}

    /// Idempotent, as a released node closes its connections as soon as nothing runs there: a call that is on its
    /// way then may have run, for all that its caller knows.
    @DistributedFunction(idempotent = true)
    static List<Order> same(List<Order> orders) {
        return orders;
    }

    @DistributedFunction
    static Map<String, List<Order>> byItem(List<Order> orders) {
        Map<String, List<Order>> sorted = new TreeMap<>();
        orders.forEach(each -> sorted.put(each.item(), List.of(each)));
        return sorted;
    }

    /// What all versions of the record know of it.
    @DistributedFunction
    static String labels(List<Order> orders) {
        StringBuilder labels = new StringBuilder();
        orders.forEach(each -> labels.append(each.pieces()).append(" of ").append(each.item()).append(", "));
        return labels.toString();
    }

    /// Asks another node, with records that went through this one.
    @DistributedFunction
    static List<Order> via(List<Order> orders, String node) throws InterruptedException {
        TaskContext context = TaskContext.current();
        return context.runtime()
                .spawn(OrdersCalls.same(orders).on(Placement.onNode(new NodeId(node))))
                .join();
    }

    /// Adds up numbers with a checkpoint after each, and waits in the middle until `go-on` is there.
    @DistributedFunction(idempotent = true, checkpoint = Steps.class)
    static Steps walk(int steps, String folder) throws Exception {
        TaskContext context = TaskContext.current();
        Steps state = context.restored(Steps.class).orElse(new Steps(List.of(), 0, 1));
        List<String> nodes = new ArrayList<>(state.nodes());
        nodes.add(context.node().name());
        while (state.next() <= steps) {
            state = new Steps(List.copyOf(nodes), state.sum() + state.next(), state.next() + 1);
            context.checkpoint(state);
            if (state.next() == steps / 2) {
                Files.writeString(Path.of(folder, "half-way"), context.node().name());
                while (!Files.exists(Path.of(folder, "go-on"))) {
                    Thread.sleep(5);
                }
            }
        }
        return state;
    }
}
