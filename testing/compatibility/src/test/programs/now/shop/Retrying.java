package shop;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.cluster.ClusterRuntime;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// A client of today that says what not to retry.
public class Retrying {
    private static final RetryPolicy THRICE = RetryPolicy.upTo(3);

    /// @param arguments those of three nodes that are to run the calls
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        Main.nodes(runtime, 3);
        for (NodeId node : arguments.stream().map(NodeId::new).toList()) {
            Call<Void> read = FailingCalls.read("orders.csv");
            String byClass = tried(runtime, node, read.retrying(THRICE.except(FileNotFoundException.class)));
            String bySuperclass = tried(runtime, node, read.retrying(THRICE.except(IOException.class)));
            String givenUp =
                    tried(runtime, node, FailingCalls.readAll("orders.csv").retrying(THRICE));
            out.accept(node + ": class " + byClass + ", superclass " + bySuperclass + ", given up " + givenUp);
        }
    }

    private static String tried(ClusterRuntime runtime, NodeId node, Call<Void> call) throws InterruptedException {
        try {
            runtime.spawn(call.on(Placement.onNode(node))).join();
            return "never";
        } catch (CallFailedException e) {
            return e.getMessage().replaceFirst("(?s).*\\(tried (once|\\d times).*", "$1");
        }
    }
}
