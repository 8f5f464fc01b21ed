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
import java.time.Duration;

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

    /// @param arguments an endpoint, and the node that is to run the call
    public static void main(String[] arguments) throws Exception {
        try (ClusterRuntime runtime = connect(arguments[0])) {
            Main.nodes(runtime, 2);
            runtime.spawn(FailingCalls.readAll("orders.csv")
                            .retrying(RetryPolicy.upTo(3))
                            .on(Placement.onNode(new NodeId(arguments[1]))))
                    .join();
        } catch (CallFailedException e) {
            Failure.Threw threw = (Failure.Threw) e.failure();
            System.out.println("ended with " + threw.thrown().cause().orElseThrow().headline() + " in "
                    + threw.thrown().frames().getLast().getMethodName());
        }
    }

    static ClusterRuntime connect(String endpoint) throws Exception {
        return ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(endpoint)
                .connectTimeout(Duration.ofMinutes(2))
                .start();
    }
}
