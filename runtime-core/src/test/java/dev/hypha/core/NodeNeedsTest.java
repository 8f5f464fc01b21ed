package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.placement.Placer;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.Probe;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The amounts of a node, and what it does when parents hold what their descendants need.
@Timeout(60)
class NodeNeedsTest {
    private final Node node = node(Map.of("hypha.memory", 100L << 20, "hypha.processors", 300L));

    private static Node node(Map<String, Long> resources) {
        return TestNodes.node("node", new FakeTransport(new FakeTransport.Network()), resources);
    }

    @AfterEach
    void close() {
        node.kill();
    }

    /// Only the last of its descendants needs memory.
    @DistributedFunction
    static int ancestor(String probe, int between) throws InterruptedException {
        Probe.named(probe).awaitOpen();
        Call<Integer> child = between == 0
                ? TestFunctionsCalls.add(1, 2).memory("10MB")
                : NodeNeedsTestCalls.ancestor(probe, between - 1);
        return TaskContext.current().runtime().spawn(child).join();
    }

    @Test
    void resourcesOverrideWhatTheNodeFinds() throws InterruptedException {
        Call<Integer> call = TestFunctionsCalls.add(1, 2);
        assertEquals(3, node.spawn(call.processors(300).memory("100MB")).join());
        String why = node.explain(call.memory((100L << 20) + 1)).toString();
        assertTrue(why.contains("has 100 MB of memory for calls, but the call needs 1 B more"), why);
        assertThrows(IllegalArgumentException.class, () -> node(Map.of("hypha.processors", 0L)));
    }

    @Test
    void aNodeOfAnEarlierReleaseGetsNoCallsWithNeeds() {
        NodeInfo old = new NodeInfo(new NodeId("old"), Map.of(), List.of(), true, false, NodeInfo.State.ACTIVE);
        Placement.Rules rules =
                TestFunctionsCalls.add(1, 2).maxPerNode(1).placement().rules();
        assertFalse(Placer.admits(old, rules));
        assertTrue(Placer.refusal(old, rules).orElseThrow().startsWith("is of an earlier release"));
    }

    @Test
    void aChildOvertakesAnUrgentCallThatWaitsForItsParent() throws InterruptedException {
        Probe probe = Probe.create();
        JoinHandle<Integer> parent =
                node.spawn(NodeNeedsTestCalls.ancestor(probe.name(), 0).memory("60MB"));
        JoinHandle<Integer> urgent =
                node.spawn(TestFunctionsCalls.add(2, 2).memory("60MB").priority(9));
        probe.open();
        assertEquals(3, parent.join());
        assertEquals(4, urgent.join());
    }

    @Test
    void aCallThatHoldsWhatItsGrandchildNeedsIsNamed() throws InterruptedException {
        try (LogLines log = new LogLines()) {
            Probe probe = Probe.create();
            probe.open();
            JoinHandle<Integer> holder =
                    node.spawn(NodeNeedsTestCalls.ancestor(probe.name(), 1).memory("95MB"));
            String text = "ancestor " + holder.id() + ", which waits for this call";
            probe.await("warning", () -> !log.with(text).isEmpty());
            String line = log.with(text).getFirst();
            assertTrue(line.startsWith("WARNING HYP-PLACE-004") && line.contains("waits for 10 MB of memory"), line);
        }
    }

    @Test
    void aWorkerThatKnowsNoChildProcessesMustBeUpgraded() {
        NodeInfo old = new NodeInfo(
                new NodeId("old"),
                Map.of("resource/hypha.processors", "2"),
                List.of(),
                true,
                false,
                NodeInfo.State.ACTIVE);
        var rules = Placement.ANY.requiring(NeedResources.PROCESS_MEMORY, 1).rules();
        assertTrue(Placer.refusal(old, rules).orElseThrow().endsWith("@OwnProcess; upgrade it"));
    }
}
