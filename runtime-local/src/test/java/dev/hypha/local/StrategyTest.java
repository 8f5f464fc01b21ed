package dev.hypha.local;

import static dev.hypha.local.Placing.client;
import static dev.hypha.local.Placing.failure;
import static dev.hypha.local.Placing.where;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.Taint;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Provokes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How strategies choose among several logical nodes.
@Timeout(60)
class StrategyTest {
    @Test
    void roundRobinTakesOneAfterTheOther() throws InterruptedException {
        try (LocalRuntime runtime = client().nodes(3).start()) {
            List<String> places = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                places.add(runtime.spawn(WorkCalls.where().on(Placement.ANY.by(Strategy.roundRobin())))
                        .join());
            }
            assertEquals(List.of("node-1", "node-2", "node-3", "node-1", "node-2", "node-3"), places);
        }
    }

    @Test
    void roundRobinGoesOnWhenNodesChange() throws InterruptedException {
        NodeId changing = new NodeId("node-1");
        try (LocalRuntime runtime = client().nodes(3).start()) {
            List<String> places = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                String now = "turn-" + i;
                runtime.label(changing, Map.of("turn", now));
                Await.until(() -> runtime.nodes().stream()
                        .anyMatch(each -> each.id().equals(changing)
                                && now.equals(each.labels().get("turn"))));
                places.add(runtime.spawn(WorkCalls.where().on(Placement.ANY.by(Strategy.roundRobin())))
                        .join());
            }
            assertEquals(List.of("node-1", "node-2", "node-3", "node-1", "node-2", "node-3"), places);
        }
    }

    @Test
    void affinityKeepsToANodeAndDiffersByKey() throws InterruptedException {
        try (LocalRuntime runtime = client().nodes(3).start()) {
            Set<String> all = new TreeSet<>();
            for (int key = 0; key < 30; key++) {
                Call<String> call = WorkCalls.where().on(Placement.ANY.by(Strategy.affinity("customer-" + key)));
                String place = runtime.spawn(call).join();
                assertEquals(place, runtime.spawn(call).join());
                all.add(place);
            }
            assertEquals(Set.of("node-1", "node-2", "node-3"), all);
        }
    }

    @Test
    void nearTakesTheNodeOrItsHostIfItCan() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a", node -> node.label("host", "rack-7"))
                .node("b")
                .start()) {
            for (int i = 0; i < 5; i++) {
                assertEquals("b", where(runtime, Placement.ANY.by(Strategy.near("b"))));
                assertEquals("a", where(runtime, Placement.ANY.by(Strategy.near("rack-7"))));
                assertEquals("b", where(runtime, Placement.selecting("!host").by(Strategy.near("rack-7"))));
            }
        }
    }

    @Test
    void spreadKeepsTheSkewOverZones() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a1", node -> node.label("zone", "a"))
                .node("a2", node -> node.label("zone", "a"))
                .node("a3", node -> node.label("zone", "a"))
                .node("b1", node -> node.label("zone", "b"))
                .node("nowhere")
                .start()) {
            List<JoinHandle<String>> handles = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                handles.add(runtime.spawn(
                        WorkCalls.waitAt("spread-zones").on(Placement.ANY.by(Strategy.spread("zone", 1)))));
            }
            Work.gate("spread-zones").countDown();
            Map<String, Integer> zones = new TreeMap<>();
            for (JoinHandle<String> handle : handles) {
                zones.merge(handle.join().substring(0, 1), 1, Integer::sum);
            }
            assertEquals(Map.of("a", 4, "b", 4), zones);
        }
    }

    /// As in Kubernetes, a tainted zone also counts by default.
    @Test
    void aZoneThatCannotTakeTheCallsDoesNotCountForTheirSpread() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a", node -> node.label("zone", "a"))
                .node("b", node -> node.label("zone", "b").taint(Taint.noSchedule("full")))
                .node("c", node -> node.label("zone", "c"))
                .start()) {
            Placement spread = Placement.ANY.by(Strategy.spread("zone", 1));
            List<JoinHandle<String>> handles = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                handles.add(runtime.spawn(WorkCalls.waitAt("skew").on(spread)));
            }
            Work.gate("skew").countDown();
            Map<String, Integer> counts = new HashMap<>();
            for (JoinHandle<String> each : handles) {
                counts.merge(each.join(), 1, Integer::sum);
            }
            assertEquals(Map.of("a", 5, "c", 5), counts);
            assertEquals("a", where(runtime, spread)); // calls that have ended do not count any more
        }
    }

    @Test
    @Provokes("nodes of which name?")
    void customStrategyIsFoundByItsName() throws InterruptedException {
        try (LocalRuntime runtime = client().nodes(3).start()) {
            for (int i = 0; i < 5; i++) {
                assertEquals("node-3", where(runtime, Placement.ANY.by(new Strategy.Custom("last-of", "node-"))));
            }
            Failure unknown = failure(
                    runtime.spawn(WorkCalls.where().on(Placement.ANY.by(new Strategy.Custom("unheard-of", "")))));
            assertTrue(unknown.message().contains("no strategy 'unheard-of'"), unknown::message);
            Failure thrown =
                    failure(runtime.spawn(WorkCalls.where().on(Placement.ANY.by(new Strategy.Custom("last-of", "")))));
            assertTrue(thrown.message().contains("the strategy 'last-of' chose no node"), thrown::message);
        }
    }
}
