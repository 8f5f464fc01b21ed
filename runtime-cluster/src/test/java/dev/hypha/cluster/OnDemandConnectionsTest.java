package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A client and three workers, each of which is told of all.
@Timeout(120)
class OnDemandConnectionsTest {
    private static final List<String> WORKERS = List.of("a", "b", "c");

    /// Idle connections close after five seconds, and nobody is declared dead on a busy machine.
    private static final MembershipOptions TIMES =
            new MembershipOptions(20, 10, 3, 20, 3, 60_000, 2, 3, 2_000, 0, 3_600_000, 16 * 1024);

    private final List<ClusterRuntime> workers = new ArrayList<>();
    private ClusterRuntime client;

    @TempDir
    Path folder;

    @DistributedFunction
    static String node() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static String relay(String to) throws InterruptedException {
        return TaskContext.current()
                .runtime()
                .spawn(on(to, OnDemandConnectionsTestCalls.node()))
                .join();
    }

    @DistributedFunction
    static long activeWorkers() {
        return TaskContext.current().runtime().nodes().stream()
                .filter(each -> each.state() == NodeInfo.State.ACTIVE)
                .count();
    }

    private static <R> Call<R> on(String worker, Call<R> call) {
        return call.on(Placement.onNode(new NodeId(worker)));
    }

    @BeforeEach
    void start() {
        WORKERS.forEach(
                name -> workers.add(start(ClusterRuntime.builder().node(name).listen(endpoint(name)))));
        client = start(ClusterRuntime.builder().client());
        Await.until(() -> client.view().present().size() == WORKERS.size() + 1);
    }

    private ClusterRuntime start(ClusterRuntimeBuilder node) {
        WORKERS.forEach(name -> node.discovery("static:" + endpoint(name)));
        return node.connectOnDemand()
                .fencing(FencingPolicy.OFF)
                .membership(TIMES)
                .start();
    }

    private String endpoint(String name) {
        return "unix://" + folder.resolve(name);
    }

    @AfterEach
    void stop() {
        client.kill();
        workers.forEach(ClusterRuntime::kill);
    }

    /// With how many other workers each is connected.
    private List<Long> connections() {
        return workers.stream()
                .map(each -> NodeBridge.of(each).peers().values().stream()
                        .filter(peer -> peer.hello().runsCalls())
                        .count())
                .toList();
    }

    @Test
    void onlyAWorkerThatUsesOthersDialsThem() throws InterruptedException {
        assertEquals(3, client.operator().activity().answered().size());
        assertEquals(
                "a", client.spawn(on("a", OnDemandConnectionsTestCalls.node())).join());
        assertEquals(List.of(0L, 0L, 0L), connections());

        assertEquals(
                3,
                client.spawn(on("a", OnDemandConnectionsTestCalls.activeWorkers()))
                        .join());

        Await.value(this::connections, List.of(2L, 1L, 1L)::equals);
    }

    @Test
    @Tag("large")
    void idleConnectionsCloseAndReturn() throws InterruptedException {
        Call<String> relay = on("a", OnDemandConnectionsTestCalls.relay("b"));
        assertEquals("b", client.spawn(relay).join());

        Await.value(this::connections, List.of(0L, 0L, 0L)::equals);

        assertEquals("b", client.spawn(relay).join());
    }
}
