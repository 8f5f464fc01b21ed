package shop;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A client of today that gives its calls names, which released nodes know nothing of.
public class Named {
    /// @param arguments a folder for signs, and the nodes that are to run a task each until there is a sign `go-on`
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        List<JoinHandle<Orders.Steps>> walks = new ArrayList<>();
        for (String node : arguments.subList(1, arguments.size())) {
            walks.add(runtime.spawn(OrdersCalls.walk(100, arguments.get(0))
                    .named("orders of " + node)
                    .on(Placement.onNode(new NodeId(node)))));
        }
        for (JoinHandle<Orders.Steps> each : walks) {
            out.accept(each.call().name().orElseThrow() + " ended as " + each.join());
        }
    }
}
