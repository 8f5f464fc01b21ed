package shop;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.function.Consumer;

/// A client of today that calls a function in a unit, which the node has on its class path.
public class InUnit {
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        Main.nodes(runtime, 1);
        Call<Void> read = FailingCalls.read("orders.csv").in("shop");
        try {
            runtime.spawn(read).join();
        } catch (CallFailedException e) {
            out.accept("failed: " + e.getMessage());
        }
        // By now the node has reported its units, if its release has any.
        out.accept("explained: " + runtime.explain(read).toString().replace('\n', ' '));
    }
}
