package shop;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import java.io.FileNotFoundException;
import java.util.List;
import java.util.function.Consumer;

/// Functions that fail however often they are tried, and a client of either state that calls one.
public class Failing {
    @DistributedFunction(idempotent = true)
    static void read(String file) throws FileNotFoundException {
        throw new FileNotFoundException(file);
    }

    /// Throws on what a call has ended with that was tried twice, on the same node.
    @DistributedFunction(idempotent = true)
    static void readAll(String file) throws InterruptedException {
        TaskContext context = TaskContext.current();
        context.runtime()
                .spawn(FailingCalls.read(file)
                        .retrying(RetryPolicy.upTo(2))
                        .on(Placement.onNode(context.node())))
                .join();
    }

    /// @param arguments the one of three nodes that is to run the call
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        try {
            Main.nodes(runtime, 3);
            runtime.spawn(FailingCalls.readAll("orders.csv")
                            .retrying(RetryPolicy.upTo(3))
                            .on(Placement.onNode(new NodeId(arguments.get(0)))))
                    .join();
        } catch (CallFailedException e) {
            Failure.Threw threw = (Failure.Threw) e.failure();
            out.accept("ended with " + threw.thrown().cause().orElseThrow().headline() + " in "
                    + threw.thrown().frames().getLast().getMethodName());
        }
    }
}
