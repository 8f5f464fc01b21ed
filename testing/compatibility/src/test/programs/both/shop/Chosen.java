package shop;

import dev.hypha.Explanation;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import java.util.List;

/// A client that tells what it thinks of a node whenever that changes.
public class Chosen {
    public static void main(String[] arguments) throws Exception {
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(arguments[0])
                .connectTimeout(Duration.ofMinutes(2))
                .start()) {
            String told = "";
            while (true) {
                for (Explanation.Verdict each : runtime.explain(OrdersCalls.same(List.of())).verdicts()) {
                    String verdict = each.node() + (each.admitted() ? " may run it" : " " + each.reason());
                    if (each.node().name().equals(arguments[1]) && !verdict.equals(told)) {
                        System.out.println(verdict);
                        told = verdict;
                    }
                }
                Thread.sleep(20);
            }
        }
    }
}
