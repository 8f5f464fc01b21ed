package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.Shared;
import dev.hypha.blobs.Shop.Prices;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A worker is ready, and takes calls, before it knows the other workers and they know it.
@Timeout(120)
class JoiningWorkersTest {
    private final List<ClusterRuntime> started = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        started.forEach(ClusterRuntime::kill);
    }

    @Test
    void aWorkerFindsAValueInItsFirstCall() throws Exception {
        Shared<Prices> prices = Sharing.of(worker("a")).put(Prices.of(10)).ref();
        ClusterRuntime stranger = worker("b");
        var call = stranger.spawn(ShopCalls.price(prices, 9));

        client("a", "b");

        assertEquals(9, call.join());
    }

    @Test
    void theOnlyWorkerHandsOverToOneThatStillJoins() throws Exception {
        ClusterRuntime first = worker("a");
        Shared<Prices> prices = Sharing.of(first).put(Prices.of(10)).ref();
        ClusterRuntime second = worker("b", "a");
        awaitActive(second, "a");

        first.close();

        assertEquals(9, second.spawn(ShopCalls.price(prices, 9)).join());
    }

    @Test
    void aValueSurvivesTheReplacementOfWorkersThatOnlyAClientIntroduces() throws Exception {
        List<ClusterRuntime> workers = List.of(worker("a"), worker("b"));
        ClusterRuntime client = client("a", "b");
        awaitActive(workers.getFirst(), "b");
        awaitActive(workers.getLast(), "a");
        Shared<Prices> prices = Sharing.of(client).put(Prices.of(10)).ref();

        for (ClusterRuntime each : workers) {
            each.close();
            worker(each.self().id().name());
        }

        for (String name : List.of("a", "b")) {
            awaitActive(client, name);
            assertEquals(
                    9,
                    client.spawn(ShopCalls.price(prices, 9).on(Placement.onNode(new NodeId(name))))
                            .join());
        }
    }

    private ClusterRuntime worker(String name, String... peers) {
        return start(ClusterRuntime.builder().node(name).listen(endpoint(name)), peers);
    }

    private ClusterRuntime client(String... peers) {
        return start(ClusterRuntime.builder().client(), peers);
    }

    private ClusterRuntime start(ClusterRuntimeBuilder node, String... peers) {
        started.add(node.peers(Stream.of(peers).map(this::endpoint).toArray(String[]::new))
                .start());
        return started.getLast();
    }

    /// Unlike a port, a path cannot be taken by another process while its worker restarts.
    private String endpoint(String worker) {
        return "unix://" + folder.resolve(worker);
    }

    private static void awaitActive(ClusterRuntime observer, String worker) {
        Await.until(
                worker + " is connected",
                () -> observer.nodes().stream()
                        .anyMatch(node -> node.id().name().equals(worker) && node.state() == NodeInfo.State.ACTIVE));
    }
}
