package shop;

import dev.hypha.Explanation;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.function.Consumer;

/// A client that tells what it thinks of a node whenever that changes.
public class Chosen {
    /// @param arguments the name of the node
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        String told = "";
        while (true) {
            for (Explanation.Verdict each : runtime.explain(OrdersCalls.same(List.of())).verdicts()) {
                String verdict = each.node() + (each.admitted() ? " may run it" : " " + each.reason());
                if (each.node().name().equals(arguments.get(0)) && !verdict.equals(told)) {
                    out.accept(verdict);
                    told = verdict;
                }
            }
            Thread.sleep(20);
        }
    }
}
