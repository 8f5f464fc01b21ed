package dev.hypha.cli.internal.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.ProcessorUse;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `top` and `task explain` tell calls that compute from those that wait for a processor.
@Timeout(120)
class ProcessorCommandsTest {
    private static final String POLICY = """
            rules:
              - {name: all, effect: allow, principals: ["*"], functions: ["*"], permissions: [call, read-state]}
            """;

    private static volatile boolean released;

    private static final Semaphore CONNECTION = new Semaphore(1, true);

    /// More calls at once only wait longer, so its limit stays low.
    @DistributedFunction(name = "use-connection")
    static void useConnection() throws InterruptedException {
        CONNECTION.acquire();
        try {
            Thread.sleep(50);
        } finally {
            CONNECTION.release();
        }
    }

    @DistributedFunction(name = "spin")
    static void spin() {
        while (!released) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aBatchIsCountedAndItsCallsAreExplained(@TempDir Path folder) throws Exception {
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            cluster.node("a");
            ClusterRuntime client = cluster.client("web");
            cluster.issueClient("reader");
            assertTrue(run(cluster, "top", "--once", "--every", "1ms").contains("no function runs"));
            int size = 20 * Runtime.getRuntime().availableProcessors();
            List<TaskId> ids = IntStream.range(0, size)
                    .mapToObj(
                            _ -> client.spawn(ProcessorCommandsTestCalls.spin()).id())
                    .toList();
            Map<TaskId, ProcessorUse> uses = Await.value(
                    () -> client.operator().processorUses(ids).answered().getOrDefault(new NodeId("a"), Map.of()),
                    all -> all.size() == size && !all.containsValue(ProcessorUse.WAITS_BY_ITSELF));
            List<TaskId> computing = ids.stream()
                    .filter(id -> uses.get(id) == ProcessorUse.COMPUTES)
                    .toList();
            List<TaskId> waiting =
                    ids.stream().filter(id -> !computing.contains(id)).toList();

            String first = run(cluster, "task", "explain", computing.getFirst().toString());
            String last = run(cluster, "task", "explain", waiting.getLast().toString());
            String table = run(cluster, "top", "--once", "--every", "1ms");
            Map<String, Object> json = JSON.std.mapFrom(run(cluster, "top", "--once", "--every", "1ms", "-o", "json"));
            released = true;

            assertTrue(first.contains("its function runs, and computes"), first);
            assertTrue(last.contains("it waits for a processor"), last);
            assertTrue(table.matches("(?s).*\\nspin( +\\d+){3} +[1-9]\\d* +0 +[1-9]\\d+ +0\\s*"), table);
            for (String part : List.of("nodes", "functions")) {
                Map<?, ?> row = (Map<?, ?>) ((List<?>) json.get(part)).getFirst();
                assertEquals(size, (int) row.get("computing") + (int) row.get("waitingForProcessor"), json::toString);
            }
        } finally {
            released = true;
        }
    }

    @Test
    void topGivesALimitAndItsReason(@TempDir Path folder) throws Exception {
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            cluster.node("a");
            ClusterRuntime client = cluster.client("web");
            cluster.issueClient("reader");
            List<JoinHandle<Void>> batch = IntStream.range(0, 2_000)
                    .mapToObj(_ -> client.spawn(ProcessorCommandsTestCalls.useConnection()))
                    .toList();

            Await.value(
                    () -> run(cluster, "top", "--once", "--every", "1ms"),
                    table -> table.matches("(?s).*\\nuse-connection +a +[1-9]\\d* +\\d+ at once: \\w.*"));
            List<?> limits = Await.value(() -> limitsAsJson(cluster), all -> !all.isEmpty());
            batch.forEach(JoinHandle::cancel);

            Map<?, ?> limit = (Map<?, ?>) limits.getFirst();
            assertEquals(Set.of("function", "calls", "reason", "waiting"), limit.keySet());
            assertEquals("use-connection", limit.get("function"));
        }
    }

    private static List<?> limitsAsJson(LiveCluster cluster) throws IOException {
        Map<String, Object> json = JSON.std.mapFrom(run(cluster, "top", "--once", "--every", "1ms", "-o", "json"));
        Map<?, ?> node = (Map<?, ?>) ((List<?>) json.get("nodes")).getFirst();
        return (List<?>) node.get("limits");
    }

    private static String run(LiveCluster cluster, String... command) {
        LiveCluster.Said said = cluster.as("reader", command);
        assertEquals(0, said.code(), said::toString);
        return said.out();
    }
}
