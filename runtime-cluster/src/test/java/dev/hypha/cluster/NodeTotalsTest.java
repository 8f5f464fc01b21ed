package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.core.NodeTotals;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class NodeTotalsTest {
    @Test
    void everyAttemptIsCountedAlsoThoseThatAreNotKept(@TempDir Path folder) throws Exception {
        try (ClusterRuntime worker =
                ClusterRuntime.builder().node("a").listen("tcp://127.0.0.1:0").start()) {
            List<JoinHandle<Integer>> sums = IntStream.range(0, 900)
                    .mapToObj(i -> worker.spawn(TasksCalls.add(i, 1)))
                    .toList();
            for (JoinHandle<Integer> each : sums) {
                var _ = each.join();
            }
            JoinHandle<String> held = worker.spawn(TasksCalls.holdAt(folder.toString()));
            Await.until(() -> worker.operator().activity().answered().get(new NodeId("a")).functions().values().stream()
                    .anyMatch(it -> it.longestRun().toMillis() >= 40));
            Files.createFile(folder.resolve("open"));
            var _ = held.join();
            var _ = worker.spawn(TasksCalls.holdAt(folder.resolve("open/below").toString()))
                    .outcome();

            NodeTotals totals = worker.operator().totals().answered().get(new NodeId("a"));

            String prefix = Tasks.class.getName();
            NodeTotals.Attempts holds = totals.functions().get(prefix + ".holdAt");
            assertEquals(
                    Set.of(prefix + ".add", prefix + ".holdAt"),
                    totals.functions().keySet());
            assertEquals(900, totals.functions().get(prefix + ".add").succeeded());
            assertEquals(List.of(1L, 1L), List.of(holds.succeeded(), holds.failed()));
            assertTrue(holds.runTime().toMillis() >= 40, holds::toString);
            assertTrue(totals.process().heapAfterCollectionBytes()
                    < totals.process().heapMaxBytes());
        }
    }
}
