package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Nodes that all call each other, and calls that start and end in random order. Whenever the cluster has settled, as
/// many calls run as there are slots for. Each call runs once.
@Timeout(300)
class NoSlotIsFreeWhileCallsWaitTest {
    private static final int STEPS = 60;
    private static final int QUIET_LOOKS = 100;
    private static final Duration SETTLED = Duration.ofSeconds(60);

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, JoinHandle<Void>> live = new LinkedHashMap<>();
    private int slots;

    /// @param today whether nodes report when they have room, which older ones do not do
    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, true", "4, true", "5, true", "6, true", "7, true", "8, true", "9, false"})
    void asManyRunAsThereAreSlots(long seed, boolean today) throws InterruptedException {
        network.features = today ? Features.ALL : 0;
        Random random = new Random(seed);
        start(2 + random.nextInt(3), random);
        if (seed % 3 == 0) { // a busy machine makes any function look as if it computes
            nodes.forEach(each -> each.parts()
                    .base()
                    .functions()
                    .get(HeldFunctionsCalls.HOLD.id())
                    .profile()
                    .expectComputing());
        }
        try {
            for (int step = 0; step < (today ? STEPS : STEPS / 4); step++) {
                act("seed " + seed + ", step " + step, random);
                assertTrue(
                        Quiet.await(SETTLED, () -> running() == Math.min(slots, live.size())),
                        () -> "seed " + seed + ": " + running() + " of " + live.size() + " run on " + slots + " slots: "
                                + nodes.stream()
                                        .map(NoSlotIsFreeWhileCallsWaitTest::describe)
                                        .toList());
            }
        } finally {
            end();
        }
    }

    /// Calls look for room once, and then keep their places in the queues.
    @Test
    void aFullClusterIsQuiet() throws InterruptedException {
        network.features = Features.ALL;
        start(4, new Random(1));
        try {
            int calls = 400;
            for (int i = 0; i < calls; i++) {
                String call = "quiet " + i;
                live.put(call, nodes.get(i % nodes.size()).spawn(HeldFunctionsCalls.hold(call)));
            }
            long[] before = new long[QUIET_LOOKS];
            int[] looks = new int[1];
            assertTrue(
                    Quiet.await(SETTLED, () -> {
                        long now = network.frames.get();
                        int place = looks[0]++ % QUIET_LOOKS;
                        boolean quiet = running() == slots && before[place] == now;
                        before[place] = now;
                        return quiet;
                    }),
                    () -> "it still sends, after " + network.frames.get() + " frames");
            assertTrue(network.frames.get() < 6L * calls, () -> network.frames + " frames for " + calls + " calls");
        } finally {
            end();
        }
    }

    private void start(int count, Random random) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            int concurrency = 1 + random.nextInt(4);
            slots += concurrency;
            Node node = TestNodes.node(
                    "node-" + i, new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(concurrency));
            var _ = node.listen(Endpoint.parse("memory:node-" + i));
            nodes.add(node);
        }
        for (Node each : nodes) {
            for (int i = 0; i < count; i++) {
                if (nodes.get(i) != each) {
                    each.peers().add(Endpoint.parse("memory:node-" + i));
                }
            }
            assertTrue(each.peers().awaitConnected(ChannelFixture.WAIT));
        }
    }

    /// Spawns some calls from random nodes, or ends some running ones.
    private void act(String name, Random random) throws InterruptedException {
        List<String> running =
                live.keySet().stream().filter(HeldFunctions.RUNS::containsKey).toList();
        if (running.isEmpty() || random.nextInt(5) < 3) {
            for (int i = random.nextInt(4); i >= 0; i--) {
                String call = name + ", call " + i;
                Node caller = nodes.get(random.nextInt(nodes.size()));
                live.put(call, caller.spawn(HeldFunctionsCalls.hold(call)));
            }
            return;
        }
        for (int i = random.nextInt(running.size()); i >= 0; i--) {
            String ending = running.get(i);
            HeldFunctions.gate(ending).countDown();
            assertTrue(live.remove(ending).outcome(SETTLED).isPresent());
            assertRanOnce(ending);
        }
    }

    private void end() throws InterruptedException {
        live.keySet().forEach(each -> HeldFunctions.gate(each).countDown());
        for (JoinHandle<Void> each : live.values()) {
            assertTrue(each.outcome(SETTLED).isPresent());
        }
        live.keySet().forEach(NoSlotIsFreeWhileCallsWaitTest::assertRanOnce);
        nodes.forEach(Node::close);
    }

    private static void assertRanOnce(String call) {
        assertEquals(1, HeldFunctions.RUNS.get(call).get(), call);
    }

    private int running() {
        return nodes.stream()
                .flatMap(each -> each.tasks().stream())
                .mapToInt(each -> each.state() == TaskInfo.State.RUNNING ? 1 : 0)
                .sum();
    }

    private static String describe(Node node) {
        NodeQueue queue = node.parts().executions().queue();
        return node.id() + " " + NodeLoad.slotsOf(node.parts().executions().queue()) + ", waiting: "
                + queue.read(CallQueue::backlogs).stream()
                        .map(each -> each.calls() + " of " + each.first().caller() + " for " + each.obstacle())
                        .toList();
    }
}
