package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.Shared;
import dev.hypha.blobs.Shop.Prices;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.cluster.FencingPolicy;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.internal.Await;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A client reaches two workers, which advertise endpoints at which nothing listens.
@Timeout(120)
class PartialMeshTest {
    private static final List<String> WORKERS = List.of("a", "b");

    /// Probes follow each other quickly, but nobody is declared dead on a busy machine.
    private static final MembershipOptions TIMES =
            new MembershipOptions(100, 50, 3, 50, 3, 60_000, 2, 3, 2_000, 0, 3_600_000, 16 * 1024);

    private final List<ClusterRuntime> started = new ArrayList<>();
    private final List<RuntimeEvent.ProbeEnded> probesOfWorkers = new CopyOnWriteArrayList<>();
    private ClusterRuntime client;

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        WORKERS.forEach(this::startWorker);
        client = start(ClusterRuntime.builder()
                .client()
                .options(NodeOptions.DEFAULT.withPlacementTimeout(Duration.ofMinutes(2)))
                .peers(endpoint("a"), endpoint("b")));
        Await.until(() -> started.stream().allMatch(each -> each.view().nodes().size() == started.size()));
    }

    private void startWorker(String name) {
        start(ClusterRuntime.builder()
                .node(name)
                .listen(endpoint(name))
                .advertise(endpoint("walled-" + name))
                .listener(new RuntimeListener() {
                    @Override
                    public void occurred(RuntimeEvent event) {
                        if (event instanceof RuntimeEvent.ProbeEnded probe) {
                            probesOfWorkers.add(probe);
                        }
                    }
                }));
    }

    private ClusterRuntime start(ClusterRuntimeBuilder node) {
        started.add(
                node.partialMesh().fencing(FencingPolicy.OFF).membership(TIMES).start());
        return started.getLast();
    }

    private String endpoint(String name) {
        return "unix://" + folder.resolve(name);
    }

    @AfterEach
    void stop() {
        started.forEach(ClusterRuntime::kill);
    }

    private <R> R run(String worker, Call<R> call) throws InterruptedException {
        return client.spawn(call.on(Placement.onNode(new NodeId(worker)))).join();
    }

    private long receivedByClient() {
        return NodeBridge.of(client).metrics().read("hypha.blobs.received").getOrDefault("", 0L);
    }

    @Test
    void workersKnowEachOtherAndProbeOnlyTheClient() {
        probesOfWorkers.clear();

        Await.until(() -> probesOfWorkers.size() >= 12);

        assertEquals(
                Set.of(client.self().id()),
                probesOfWorkers.stream().map(RuntimeEvent.ProbeEnded::peer).collect(Collectors.toSet()));
        Await.until(() -> client.view().nodes().stream().allMatch(each -> each.state() == ClusterNode.State.ACTIVE));
    }

    @Test
    void theClientSendsItsOwnValueFromTheOriginalUntilTheShareIsClosed() throws Exception {
        Share<Prices> prices = Sharing.of(client).put(Prices.of(5_000));

        for (String each : WORKERS) {
            assertEquals(4_999, run(each, ShopCalls.price(prices.ref(), 4_999)));
        }

        assertEquals(0, receivedByClient());
        prices.close();
        for (String each : WORKERS) {
            assertHas(
                    assertThrows(CallFailedException.class, () -> run(each, ShopCalls.price(prices.ref(), 1)))
                            .getMessage(),
                    "HYP-SHARE-001");
        }
    }

    @Test
    void aFileThatHasChangedSinceItWasSharedComesFromTheWorkerThatKeepsIt() throws Exception {
        Path file = Files.write(folder.resolve("model"), new byte[] {1, 1, 1});
        Share<MemorySegment> model = Sharing.of(client).file(file);
        Files.write(file, new byte[] {2, 2, 2});

        for (String each : WORKERS) {
            assertEquals(1 + 2 + 3, run(each, ShopCalls.sum(model.ref())));
        }

        assertEquals(3, receivedByClient());
    }

    @Test
    void anOpenShareOutlastsAllWorkersAndANewOneWaitsForTheNext() throws Exception {
        Share<Prices> before = Sharing.of(client).put(Prices.of(10));
        started.subList(0, WORKERS.size()).forEach(ClusterRuntime::kill);
        Await.until(() ->
                client.nodes().stream().noneMatch(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE));
        FutureTask<Share<Prices>> meanwhile =
                new FutureTask<>(() -> Sharing.of(client).put(Prices.of(20)));
        Thread.startVirtualThread(meanwhile);

        startWorker("a");

        assertEquals(19, run("a", ShopCalls.price(meanwhile.get().ref(), 19)));
        assertEquals(9, run("a", ShopCalls.price(before.ref(), 9)));
    }

    @Test
    void aValueOfOneWorkerReachesTheOther() throws Exception {
        Shared<Prices> prices =
                Sharing.of(started.getFirst()).put(Prices.of(10)).ref();

        assertEquals(9, run("b", ShopCalls.price(prices, 9)));
    }
}
