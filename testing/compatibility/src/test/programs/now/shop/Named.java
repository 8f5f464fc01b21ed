package shop;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A client of today that gives its calls names, which released nodes know nothing of.
public class Named {
    /// @param arguments an endpoint, a folder for signs, and the nodes that are to run a task each until there is a
    ///     sign `go-on`
    public static void main(String[] arguments) throws Exception {
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(arguments[0])
                .connectTimeout(Duration.ofMinutes(2))
                .start()) {
            List<JoinHandle<Orders.Steps>> walks = new ArrayList<>();
            for (String node : List.of(arguments).subList(2, arguments.length)) {
                walks.add(runtime.spawn(OrdersCalls.walk(100, arguments[1])
                        .named("orders of " + node)
                        .on(Placement.onNode(new NodeId(node)))));
            }
            for (JoinHandle<Orders.Steps> each : walks) {
                System.out.println(each.call().name().orElseThrow() + " ended as " + each.join());
            }
        }
    }
}
