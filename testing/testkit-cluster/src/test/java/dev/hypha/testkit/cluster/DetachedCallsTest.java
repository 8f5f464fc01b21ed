package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ClusterNode;
import dev.hypha.DrainReport;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.NodeOptions;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.testkit.Probe;
import java.time.Duration;
import java.util.List;

/// Detached calls that wait in a node's queue run once, whichever side is lost, and never twice.
class DetachedCallsTest {
    private static final int CALLS = 5;

    private final Probe blocker = Probe.create();
    private final Probe probe = Probe.create();

    /// Nodes with one slot, which do not wait long for calls when they close.
    public static final class OneSlot implements ClusterSetup {
        @Override
        public void configure(String name, ClusterRuntimeBuilder node) {
            node.options(NodeOptions.DEFAULT.withConcurrency(1).withDrainTimeout(Duration.ofMillis(100)));
            // With the test kit's times, a busy machine makes healthy nodes suspect, and calls in doubt do not run.
            node.membership(new MembershipOptions(1_000, 500, 3, 40, 3, 2_000, 1, 3, 3_000, 100, 3_600_000, 16 * 1024));
        }
    }

    /// Fills the slot of a node, and detaches calls that queue there but may run anywhere.
    ///
    /// @return the name of that node
    private String queueCalls(TestCluster cluster) throws InterruptedException {
        Placement somewhere = Placement.ANY.by(Strategy.affinity("reports"));
        ClusterRuntime client = cluster.client();
        client.detach(WorkCalls.holds(blocker.name()).on(somewhere));
        blocker.await("started", 1);
        String node = blocker.marks().getFirst().substring("on ".length());
        probe.open();
        for (int i = 0; i < CALLS; i++) {
            client.detach(WorkCalls.holds(probe.name()).on(somewhere));
        }
        probe.await("a queue", () -> cluster.runtime(node).tasks().size() == 1 + CALLS);
        client.operator().load(); // its answer comes after the reports that the calls are queued
        return node;
    }

    private void assertEachRunsOnce(TestCluster cluster, List<String> alive) throws InterruptedException {
        blocker.open();
        probe.await("started", CALLS);
        probe.await(
                "an end",
                () -> alive.stream()
                        .allMatch(each -> cluster.runtime(each).tasks().isEmpty()));
        assertEquals(CALLS, probe.count("started"));
    }

    private static List<String> apartFrom(TestCluster cluster, String node) {
        return cluster.workers().stream().filter(each -> !each.equals(node)).toList();
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunAfterTheirCallerHasClosed(TestCluster cluster) throws InterruptedException {
        String node = queueCalls(cluster);
        cluster.client().close();
        assertEachRunsOnce(cluster, cluster.workers());
        assertEquals(CALLS, probe.count("on " + node));
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunAfterTheirCallerWasKilled(TestCluster cluster) throws InterruptedException {
        queueCalls(cluster);
        cluster.client().kill();
        assertEachRunsOnce(cluster, cluster.workers());
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunElsewhereAfterTheirNodeWasKilled(TestCluster cluster) throws InterruptedException {
        String node = queueCalls(cluster);
        List<String> others = apartFrom(cluster, node);
        cluster.kill(node);
        assertEachRunsOnce(cluster, others);
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunOnceAfterTheirConnectionWasReset(TestCluster cluster, Faults faults) throws InterruptedException {
        faults.reset(TestCluster.CLIENT, queueCalls(cluster));
        assertEachRunsOnce(cluster, cluster.workers());
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunOnceIfTheirNodeIsCutOff(TestCluster cluster, Faults faults) throws InterruptedException {
        String node = queueCalls(cluster);
        faults.isolate(node);
        cluster.awaitMember(node, TestCluster.CLIENT, ClusterNode.State.DEAD);
        assertEachRunsOnce(cluster, cluster.workers());
        assertEquals(0, probe.count("on " + node));
    }

    @ClusterTest(nodes = 2, setup = OneSlot.class)
    void theyRunOnceIfTheirCallerIsCutOffAndReturns(TestCluster cluster, Faults faults) throws InterruptedException {
        String node = queueCalls(cluster);
        faults.isolate(TestCluster.CLIENT);
        cluster.awaitMember(TestCluster.CLIENT, node, ClusterNode.State.DEAD);
        assertEachRunsOnce(cluster, cluster.workers());
        faults.heal();
        cluster.awaitConnected();
        DrainReport report = cluster.client().drain(Duration.ofSeconds(30));
        assertTrue(report.clean(), report::summary);
        assertEquals(CALLS, probe.count("started"));
    }
}
