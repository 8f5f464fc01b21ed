package dev.hypha.local;

import static dev.hypha.local.Placing.A;
import static dev.hypha.local.Placing.B;
import static dev.hypha.local.Placing.client;
import static dev.hypha.local.Placing.where;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.Taint;
import dev.hypha.testkit.internal.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Preferences, changing labels and taints, and calls to all nodes.
@Timeout(60)
class PlacementTest {
    @Test
    void everywhereRunsOnceOnEachNodeThatIsAdmitted() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a")
                .node("b")
                .node("c", node -> node.taint(Taint.noSchedule("spot")))
                .start()) {
            List<String> places = new ArrayList<>();
            for (JoinHandle<String> handle : runtime.spawnEverywhere(WorkCalls.where())) {
                places.add(handle.join());
            }
            assertEquals(List.of("a", "b"), places);
            try (JoinScope<String> scope = runtime.scope(10)) {
                assertEquals(
                        3,
                        scope.spawnEverywhere(WorkCalls.where().on(Placement.ANY.tolerating("spot")))
                                .size());
                Set<String> all = new TreeSet<>();
                for (int i = 0; i < 3; i++) {
                    all.add(assertInstanceOf(Outcome.Success.class, scope.next())
                            .value()
                            .toString());
                }
                assertEquals(Set.of("a", "b", "c"), all);
            }
        }
    }

    @Test
    void preferencesAndReluctanceDecideBeforeLoad() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a", node -> node.label("disk", "ssd"))
                .node("b", node -> node.label("disk", "hdd"))
                .node("c", node -> node.label("disk", "ssd").taint(Taint.preferNoSchedule("old")))
                .start()) {
            Placement ssd = Placement.ANY.preferring(50, "disk = ssd");
            List<JoinHandle<String>> busy = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                busy.add(runtime.spawn(WorkCalls.waitAt("prefer").on(ssd)));
            }
            Work.gate("prefer").countDown();
            for (JoinHandle<String> each : busy) {
                assertEquals("a", each.join());
            }
            Explanation explanation = runtime.explain(WorkCalls.where().on(ssd));
            assertEquals(Optional.of(A), explanation.chosen());
            assertEquals(
                    List.of(500, 300, 200, 0),
                    explanation.verdicts().stream()
                            .map(Explanation.Verdict::score)
                            .toList());
            assertTrue(explanation.verdicts().get(3).reason().contains("is a client"), explanation::toString);
        }
    }

    @Test
    void newLabelsAndTaintsReachTheCallers() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a").node("b").start()) {
            runtime.label(B, Map.of("colour", "red"));
            Await.until(() -> runtime.explain(WorkCalls.where().on(Placement.selecting("colour = red")))
                    .chosen()
                    .equals(Optional.of(B)));
            runtime.taint(B, Taint.noSchedule("closed"));
            Await.until(() -> runtime.explain(WorkCalls.where().on(Placement.selecting("colour = red")))
                    .chosen()
                    .isEmpty());
            assertEquals("a", where(runtime, Placement.ANY));
        }
    }
}
