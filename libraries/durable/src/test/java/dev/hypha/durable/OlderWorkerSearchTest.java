package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A client asks a worker of the sixth release for what that lacks, and then a current worker joins.
@Tag("process")
class OlderWorkerSearchTest extends WithWorkers {
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            ChildJvm.endWithParent();
            ClusterRuntime worker = ClusterRuntime.builder()
                    .cluster("shop")
                    .node("old")
                    .listen("tcp://127.0.0.1:0")
                    .functions(new ScriptsCatalogue())
                    .start();
            Durable.start(worker, DurableOptions.sqlite(Path.of(keys[0].split("=", 2)[1])));
            System.out.println("at " + worker.endpoint().orElseThrow());
            System.out.println("runs "
                    + Durable.class.getProtectionDomain().getCodeSource().getLocation());
            new CountDownLatch(1).await();
        }
    }

    @Test
    void itListsAsBeforeAndOneCurrentWorkerIsEnoughForTheRest() throws Exception {
        String[] network = {"runtime-cluster", "netty-shaded", "discovery", "yaml"};
        try (ChildJvm old = ReleasedJvm.start("19e2b4a", Released.class, database, network);
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster("shop")
                        .peers(old.awaitGroup("^at (\\S+)"))
                        .connectTimeout(ofMinutes(2))
                        .client()
                        .start()) {
            Durable.of(client).submit("later", ScriptsCalls.fill(0), Start.after(FOR_EVER));
            DurableOperator operator = Durable.of(client).operator();
            CallSearch all = CallSearch.of(CallQuery.ALL);

            assertEquals(1, operator.search(all).calls().size());
            assertEquals(List.of(), operator.awaited("later"));
            assertHas(assertRefused("HYP-DUR-050", () -> operator.search(all.withSteps())), "upgrade one of them");
            assertRefused("HYP-DUR-050", () -> operator.select(all, Order.CANCEL, 1, _ -> true));
            assertRefused("HYP-DUR-050", () -> operator.arguments("later"));

            try (ClusterRuntime current = ClusterRuntime.builder()
                    .cluster("shop")
                    .node("new")
                    .listen("tcp://127.0.0.1:0")
                    .peers(old.awaitGroup("^at (\\S+)"))
                    .connectTimeout(ofMinutes(2))
                    .start()) {
                Durable.start(current, options());
                Await.until(() -> knowsSearches(operator));
                String token = operator.select(all, Order.CANCEL, 1, _ -> true).token();
                assertEquals(
                        List.of("later"),
                        operator.apply(Order.CANCEL, token, _ -> true).changed());
            }
        }
    }

    private static boolean knowsSearches(DurableOperator operator) {
        try {
            return operator.count(CallSearch.of(CallQuery.ALL)) == 1;
        } catch (DurableException e) {
            assertEquals("HYP-DUR-050", e.code(), e::getMessage);
            return false;
        }
    }
}
