package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Selector;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Routing;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topic;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EventBusTest {
    private static final Topic<Integer> ORDERS = Topic.everyone("shop.orders", Integer.class);

    private static List<Integer> collect(DistributedRuntime node) {
        List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
        Coordination.of(node).events().subscribe(ORDERS, seen::add);
        return seen;
    }

    private static TopicStatistics settled(EventBus bus) throws Exception {
        return await(() -> bus.statistics().getFirst(), books -> books.waiting() == 0);
    }

    @Test
    void rulesChangeTheRoutingWhileItRuns() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder()
                .node("a", _ -> {})
                .node("b", node -> node.label("zone", "eu"))
                .node("c", node -> node.label("zone", "eu"))
                .start()) {
            List<List<Integer>> seen = runtime.nodes().stream()
                    .map(node -> collect(runtime.node(node.id())))
                    .toList();
            List<Integer> tailed = new CopyOnWriteArrayList<>();
            Coordination.of(runtime.node(new NodeId("c"))).events().tail(ORDERS, tailed::add);
            EventBus bus = Coordination.of(runtime).events();
            try (Subscription _ = bus.route("shop.*", new Routing.Everyone(Selector.parse("zone=eu")))) {
                bus.publish(ORDERS, 1);
                try (Subscription _ = bus.route("shop.orders", new Routing.Local())) {
                    bus.publish(ORDERS, 2);
                }
            }
            try (Subscription _ = bus.route("*", new Routing.One(Selector.parse("zone=eu")))) {
                bus.publish(ORDERS, 3);
                bus.publish(ORDERS, 3);
            }
            bus.publish(ORDERS, 4);
            assertEquals(new TopicStatistics("shop.orders", 12, 12, 0, 0), settled(bus));
            assertEquals(List.of(List.of(2, 4), List.of(1, 3, 4), List.of(1, 3, 4)), seen);
            assertEquals(List.of(1, 3, 3, 4), tailed);
            assertEquals(
                    List.of(new NodeId("b"), new NodeId("c")),
                    Coordination.of(runtime).topology().regions().get("eu"));
        }
    }

    @Test
    void eventsWithoutSubscriberOrRoomAreCountedAsDropped() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            EventBus bus = Coordination.of(runtime).events();
            bus.publish(ORDERS, 0);
            CompletableFuture<Boolean> open = new CompletableFuture<>();
            bus.subscribe(ORDERS, _ -> open.join());
            IntStream.range(0, 10_005).forEach(each -> bus.publish(ORDERS, each));
            assertEquals(List.of(new TopicStatistics("shop.orders", 10_006, 0, 6, 10_000)), bus.statistics());
            open.complete(true);
            assertEquals(10_000, settled(bus).delivered());
        }
    }

    @Test
    void clientsReachEachOtherWithoutAnyConfiguration() throws Exception {
        try (ClusterRuntime worker =
                        ClusterRuntime.builder().listen("tcp://127.0.0.1:0").start();
                ClusterRuntime one = ClusterRuntime.builder()
                        .client()
                        .peers(worker.endpoint().stream().toList())
                        .start();
                ClusterRuntime other = ClusterRuntime.builder()
                        .client()
                        .peers(worker.endpoint().stream().toList())
                        .start()) {
            List<Integer> seen = collect(other);
            Coordination.of(one).events().publish(ORDERS, 1);
            assertEquals(1, settled(Coordination.of(one).events()).delivered());
            assertEquals(List.of(1), seen);

            String refusal = assertThrows(
                            CoordinationException.class, Coordination.of(one).within(Duration.ofMillis(200))::locks)
                    .getMessage();
            assertTrue(refusal.contains("set coordination.algorithm"), refusal);
            assertEquals("none", Coordination.of(one).topology().algorithm());
        }
    }

    @ClusterTest(nodes = 2)
    void subscriptionSurvivesBrokenConnectionsWithoutDuplicates(TestCluster cluster) throws Exception {
        List<Integer> seen = collect(cluster.runtime("node-2"));
        EventBus bus = Coordination.of(cluster.runtime("node-1")).events();
        AtomicInteger sent = new AtomicInteger();
        for (int round = 0; round < 3; round++) {
            cluster.faults().reset("node-1", "node-2");
            int broken = sent.get();
            await(() -> {
                bus.publish(ORDERS, sent.incrementAndGet());
                return !seen.isEmpty() && seen.getLast() > broken;
            });
        }
        TopicStatistics books = settled(bus);
        assertEquals(sent.get(), books.delivered() + books.dropped());
        assertEquals(seen.stream().distinct().sorted().toList(), seen);
    }

    @Test
    void topicsThatWereUsedLongAgoAreForgottenButStillCount() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            List<Integer> seen = collect(runtime);
            EventBus bus = Coordination.of(runtime).events();
            bus.publish(ORDERS, 1);
            settled(bus);
            for (int order = 0; order < 10_100; order++) {
                bus.publish(Topic.everyone("order." + order, Integer.class), order);
            }

            await(() -> bus.statistics().size() < 6_000);
            bus.publish(ORDERS, 2);

            await(() -> seen.equals(List.of(1, 2)));
            await(() -> NodeBridge.of(runtime)
                    .metrics()
                    .read("hypha.coordination.events")
                    .equals(Map.of("delivered", 2L, "dropped", 10_100L)));
        }
    }
}
