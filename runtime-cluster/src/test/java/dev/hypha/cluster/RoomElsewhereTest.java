package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.TaskInfo;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes with four slots each, and clients that do not know each other.
@Timeout(120)
class RoomElsewhereTest {
    private static final int SLOTS = 4;

    private final List<ClusterRuntime> workers = new ArrayList<>();
    private final List<ClusterRuntime> clients = new ArrayList<>();

    @TempDir
    private Path gate;

    @BeforeEach
    void start() {
        for (int i = 1; i <= 3; i++) {
            workers.add(ClusterRuntime.builder()
                    .cluster("room")
                    .node("worker-" + i)
                    .listen("tcp://127.0.0.1:0")
                    .peers(endpoints())
                    .options(NodeOptions.DEFAULT.withConcurrency(SLOTS))
                    .start());
        }
    }

    @AfterEach
    void stop() {
        clients.forEach(ClusterRuntime::close);
        workers.forEach(ClusterRuntime::kill);
    }

    private String[] endpoints() {
        return workers.stream()
                .map(each -> each.endpoint().orElseThrow().toString())
                .toArray(String[]::new);
    }

    private ClusterRuntime client(String name) throws InterruptedException {
        ClusterRuntime client = ClusterRuntime.builder()
                .cluster("room")
                .node(name)
                .client()
                .peers(endpoints())
                .start();
        clients.add(client);
        Await.until(() -> client.nodes().stream()
                        .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                        .count()
                == workers.size());
        return client;
    }

    private long in(TaskInfo.State state) {
        return workers.stream()
                .flatMap(each -> each.tasks().stream())
                .filter(each -> each.state() == state)
                .count();
    }

    private List<JoinHandle<String>> hold(ClusterRuntime client, int calls) {
        List<JoinHandle<String>> holding = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            holding.add(client.spawn(TasksCalls.holdAt(gate.toString())));
        }
        return holding;
    }

    @Test
    void shortCallsDoNotWaitForTheLongOnesOfAnother() throws InterruptedException, IOException {
        List<JoinHandle<String>> holding = hold(client("patient"), 10);
        Await.until(() -> in(TaskInfo.State.RUNNING) == 10);
        ClusterRuntime hasty = client("hasty");
        for (int i = 0; i < 300; i++) {
            assertEquals(i + 1, hasty.spawn(TasksCalls.add(i, 1)).join());
        }
        List<JoinHandle<Integer>> atOnce = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            atOnce.add(hasty.spawn(TasksCalls.add(i, 1)));
        }
        for (int i = 0; i < 300; i++) {
            assertEquals(i + 1, atOnce.get(i).join());
        }
        assertTrue(holding.stream().noneMatch(JoinHandle::isDone));
        Tasks.open(gate);
        for (JoinHandle<String> each : holding) {
            assertFalse(each.join().isEmpty());
        }
    }

    @Test
    void whatWaitsGoesToWhoeverHasRoomFirst() throws InterruptedException, IOException {
        ClusterRuntime patient = client("patient");
        ClusterRuntime hasty = client("hasty");
        List<JoinHandle<String>> holding = hold(patient, 3 * SLOTS);
        Await.until(() -> in(TaskInfo.State.RUNNING) == 3 * SLOTS);
        List<JoinHandle<Integer>> waiting = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            waiting.add(hasty.spawn(TasksCalls.add(i, 1)));
        }
        Await.until(() -> in(TaskInfo.State.QUEUED) == 30);
        assertTrue(waiting.stream().noneMatch(JoinHandle::isDone));
        holding.getFirst().cancel(); // now one slot of twelve is free
        for (int i = 0; i < 30; i++) {
            assertEquals(i + 1, waiting.get(i).join());
        }
        assertTrue(holding.stream().skip(1).noneMatch(JoinHandle::isDone));
        Tasks.open(gate);
    }

    @Test
    void theCallsOfAWorkerGoElsewhereToo() throws InterruptedException, IOException {
        ClusterRuntime worker = workers.getFirst();
        Await.until(() -> worker.nodes().stream()
                        .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                        .count()
                == workers.size());
        List<JoinHandle<String>> holding = hold(client("patient"), 10);
        Await.until(() -> in(TaskInfo.State.RUNNING) == 10);
        for (int i = 0; i < 100; i++) {
            assertEquals(i + 1, worker.spawn(TasksCalls.add(i, 1)).join());
        }
        assertTrue(holding.stream().noneMatch(JoinHandle::isDone));
        Tasks.open(gate);
    }

    @Test
    void theUrgentCallsOfAWorkerGoElsewhereToo() throws InterruptedException, IOException {
        ClusterRuntime patient = client("patient");
        ClusterRuntime worker = workers.getFirst();
        List<JoinHandle<String>> holding = new ArrayList<>();
        for (int i = 0; i < 3 * SLOTS; i++) {
            holding.add(patient.spawn(TasksCalls.holdAt(gate.toString())
                    .on(Placement.onNode(workers.get(i % 3).self().id()))));
        }
        Await.until(() -> in(TaskInfo.State.RUNNING) == 3 * SLOTS);
        List<JoinHandle<Integer>> waiting = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            waiting.add(worker.spawn(TasksCalls.add(i, 1).priority(i % 3 - 1)));
        }
        Await.until(() -> in(TaskInfo.State.QUEUED) == 30);
        holding.getLast().cancel(); // now the last worker has a free slot
        for (int i = 0; i < 30; i++) {
            assertEquals(i + 1, waiting.get(i).join());
        }
        assertTrue(holding.stream().limit(3 * SLOTS - 1).noneMatch(JoinHandle::isDone));
        Tasks.open(gate);
    }
}
