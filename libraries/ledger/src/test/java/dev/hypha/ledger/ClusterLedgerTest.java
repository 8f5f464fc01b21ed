package dev.hypha.ledger;

import static dev.hypha.ledger.Steps.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.ledger.host.MemoryLedger;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A program and its member on different nodes.
@Timeout(120)
class ClusterLedgerTest {
    private final MemoryLedger all = MemoryLedger.found("partners", Members.FOUNDERS, Members.SPACES);

    private ClusterRuntime member(String listen) {
        ClusterRuntime node = ClusterRuntime.builder()
                .node("ledger-partners")
                .label("ledger", "partners")
                .listen(listen)
                .start();
        all.serve("a", node);
        return node;
    }

    @Test
    void clientFindsItsMemberAlsoAfterARestart() throws Exception {
        ClusterRuntime first = member("tcp://127.0.0.1:0");
        String endpoint = first.endpoint().orElseThrow().toString();
        try (all;
                first;
                ClusterRuntime client =
                        ClusterRuntime.builder().client().peers(endpoint).start()) {
            assertEquals(List.of("partners"), Ledger.names(client));
            Ledger ledger = Ledger.of(client, "partners");
            ledger.registers("prices", Long.class).put("tea", 3L);
            assertEquals(
                    4,
                    NodeBridge.of(first).metrics().read("hypha.ledger.weight").size());
            // Each member also announces its format.
            Await.value(
                    () -> NodeBridge.of(first).metrics().read("hypha.ledger.commands"),
                    Map.of("a", 2L, "b", 1L, "c", 1L, "d", 1L)::equals);
            assertRefused(
                    "HYP-LEDGER-003",
                    () -> ledger.registers("releases", Long.class).put("v7", 1L));
            assertRefused(
                    "no node of this cluster is its member",
                    () -> Ledger.of(client, "other")
                            .within(Duration.ofMillis(200))
                            .roster());

            first.close();
            FutureTask<Receipt> asked = new FutureTask<>(() -> ledger.receipt("prices", "tea"));
            Thread.startVirtualThread(asked);
            try (ClusterRuntime _ = member(endpoint)) {
                assertEquals("3", asked.get().value());
            }
        }
    }
}
