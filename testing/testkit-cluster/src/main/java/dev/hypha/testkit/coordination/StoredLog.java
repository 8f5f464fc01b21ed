package dev.hypha.testkit.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/// Registers and a lock in a shared store, partly in a snapshot and partly in the log after it. One version of a store
/// writes them, and a later one is checked with a copy of its keys.
public final class StoredLog {
    private static final Duration DAY = Duration.ofDays(1);

    private StoredLog() {}

    /// Writes them with a node that is then killed.
    ///
    /// @param store the keys that select the store, without `coordination.`
    /// @param hasSnapshot whether the store has a snapshot by now
    public static void write(Map<String, String> store, Callable<Boolean> hasSnapshot) throws Exception {
        ClusterRuntime node = start(store);
        Coordination coordination = Coordination.of(node);
        Registers<String> shop = coordination.registers("shop", String.class);
        shop.put("early", "in the snapshot");
        shop.put("deleted", "after the snapshot");
        while (!hasSnapshot.call()) {
            shop.put("filler", "x".repeat(500));
        }
        shop.delete("deleted", Condition.always());
        Hold hold = coordination.lock("shop/stock", DAY, DAY);
        shop.putWhile("token", Long.toString(hold.token()), hold, Condition.always());
        node.kill();
    }

    /// Checks that a new node finds all of them, and that revisions still grow.
    ///
    /// @param store the keys that select the store, without `coordination.`
    public static void assertWhole(Map<String, String> store) throws InterruptedException {
        try (ClusterRuntime node = start(store)) {
            Coordination coordination = Coordination.of(node);
            Registers<String> shop = coordination.registers("shop", String.class);

            assertEquals(Set.of("early", "filler", "token"), shop.list("").all().keySet());
            assertEquals("in the snapshot", shop.get("early").orElseThrow().value());
            Versioned<String> token = shop.get("token").orElseThrow();
            assertEquals(
                    Long.parseLong(token.value()),
                    coordination.lockInfo("shop/stock").orElseThrow().token());
            assertTrue(shop.put("token", "", token.unchanged()).revision() > token.revision());
        }
    }

    private static ClusterRuntime start(Map<String, String> store) {
        Map<String, String> settings = new HashMap<>(store);
        settings.putAll(Map.of("groups", "2", "proposal-timeout", "60s", "snapshot-bytes", "100000"));
        return ClusterRuntime.builder()
                .node("a")
                .listen("tcp://127.0.0.1:0")
                .coordination(settings)
                .start();
    }
}
