package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What nested calls tell other nodes of their trees.
@Timeout(120)
class CallTreesTest {
    private static final long RELEASE = Features.ALL & ~Features.TREES;
    private static final CountDownLatch ROOTS_SPAWNED = new CountDownLatch(1);

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final List<Node> nodes = new ArrayList<>();

    /// Returns the root caller and the depth of each call of a chain that goes from node to node.
    @DistributedFunction
    static List<Long> places(int below) throws InterruptedException {
        TreePlace place = Objects.requireNonNull(Execution.currentOrNull()).place();
        List<Long> all = new ArrayList<>(List.of(place.rootCaller(), (long) place.depth()));
        if (below > 0) {
            all.addAll(
                    TaskContext.current().runtime().spawn(placesOn(below - 1)).join());
        }
        return all;
    }

    private static Call<List<Long>> placesOn(int below) {
        return CallTreesTestCalls.places(below).on(Placement.onNode(new NodeId(below % 2 == 0 ? "a" : "b")));
    }

    /// All calls with one number share their outcome, also those of other trees.
    @DistributedFunction
    static int needs(int number) throws InterruptedException {
        ROOTS_SPAWNED.await(); // else the first root could make all other calls before their own roots exist
        return number == 0
                ? 0
                : 1 + TaskContext.current().runtime().spawn(keyed(number - 1)).join();
    }

    private static Call<Integer> keyed(int number) {
        return CallTreesTestCalls.needs(number).idempotencyKey("package-" + number);
    }

    private Node start(long features) throws InterruptedException {
        network.features = features;
        List<Endpoint> workers = new ArrayList<>();
        for (String name : List.of("a", "b", TestNodes.CLIENT)) {
            nodes.add(TestNodes.node(name, new FakeTransport(network), NodeOptions.DEFAULT));
            if (!name.equals(TestNodes.CLIENT)) {
                workers.add(nodes.getLast().listen(new Endpoint.Memory(name)));
            }
        }
        for (Node each : nodes) {
            workers.stream()
                    .filter(it -> !it.equals(new Endpoint.Memory(each.id().name())))
                    .forEach(each.peers()::add);
            assertTrue(each.peers().awaitConnected(ChannelFixture.WAIT));
        }
        return nodes.getLast();
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    @Test
    void aCallKnowsItsProgramAndItsDepthOnEveryNode() throws InterruptedException {
        JoinHandle<List<Long>> root = start(Features.ALL).spawn(placesOn(3));
        long client = root.id().origin();
        assertEquals(List.of(client, 0L, client, 1L, client, 2L, client, 3L), root.join());
    }

    @Test
    void parentsBelowAReleaseHoldBackNoCall() throws InterruptedException {
        List<Long> places = start(RELEASE).spawn(placesOn(40)).join();
        assertEquals(0, places.get(1));
        assertEquals(TreePlace.UNKNOWN_DEPTH, places.getLast());
    }

    @Test
    void parentsThatWaitForQueuedCallsByTheirKeysDoNotHoldThemBack() throws InterruptedException {
        Node client = start(Features.ALL);
        List<JoinHandle<Integer>> calls = IntStream.range(0, 200)
                .mapToObj(each -> client.spawn(keyed(199 - each)))
                .toList();
        ROOTS_SPAWNED.countDown();
        assertEquals(199, calls.getFirst().join());
        assertFalse(nodes.stream()
                .map(each -> each.parts().dispatcher().node().functions().get(CallTreesTestCalls.NEEDS.id()))
                .allMatch(each -> each.profile().countsParents()));
    }
}
