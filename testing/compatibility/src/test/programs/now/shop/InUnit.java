package shop;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.cluster.ClusterRuntime;

/// A client of today that calls a function in a unit, which the node has on its class path.
public class InUnit {
    /// @param arguments the endpoint of the node
    public static void main(String[] arguments) throws Exception {
        try (ClusterRuntime runtime = Failing.connect(arguments[0])) {
            Main.nodes(runtime, 1);
            Call<Void> read = FailingCalls.read("orders.csv").in("shop");
            try {
                runtime.spawn(read).join();
            } catch (CallFailedException e) {
                System.out.println("failed: " + e.getMessage());
            }
            // By now the node has reported its units, if its release has any.
            System.out.println("explained: " + runtime.explain(read).toString().replace('\n', ' '));
        }
    }
}
