package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.spi.MemorySizes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Calls get the processors, the memory and the limit that they or their functions declare.
abstract class NeedsSuite extends ContractSuite {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final long MEMORY = Runtime.getRuntime().maxMemory() / 4 * 3;

    private static void assertRejected(ClusterFixture cluster, Call<?> call) throws InterruptedException {
        assertInstanceOf(Failure.Rejected.class, failure(cluster.caller().spawn(call.on(WORKERS.orReject()))));
    }

    @Test
    void aNeedThatNoNodeMeetsFailsWithTheAmounts() throws InterruptedException {
        Failure failure = failure(cluster().caller().spawn(NeedsFunctionsCalls.huge()));
        String message = assertInstanceOf(Failure.Unplaceable.class, failure).message();
        for (String part : List.of(
                "has " + PROCESSORS + " processor",
                "needs 100000 processors",
                "has " + MemorySizes.text(MEMORY) + " of memory",
                "needs 900 TB of memory")) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void aCallOverridesEachNeedOfItsFunction() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Call<Integer> call = NeedsFunctionsCalls.huge().processors(PROCESSORS);
        assertInstanceOf(Failure.Unplaceable.class, failure(spawn(cluster, call)));
        assertEquals(1, result(spawn(cluster, call.memory(MEMORY))));
        String message = failure(spawn(cluster, call.memory(MEMORY + 1))).message();
        assertTrue(message.contains("of memory for calls, but the call needs"), message);
    }

    @Test
    void aCallWaitsUntilItsMemoryIsFree() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Call<String> large = ContractFunctionsCalls.blocks(probe.name()).memory(MEMORY / 2 + 1);
        JoinHandle<String> first = spawn(cluster, large);
        probe.await("started", 1);
        JoinHandle<String> second = spawn(cluster, large);
        assertRejected(cluster, large);
        assertEquals(3, result(spawn(cluster, ContractFunctionsCalls.add(1, 2))));
        assertEquals(1, probe.count("started"));
        probe.open();
        result(first);
        result(second);
    }

    @Test
    void eachNodeRunsAtMostItsLimitAndOtherFunctionsPassTheBacklog() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Probe probe = Probe.create();
        Call<String> call = NeedsFunctionsCalls.twoAtOnce(probe.name());
        List<JoinHandle<String>> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            all.addAll(cluster.caller().spawnEverywhere(call.on(WORKERS)));
        }
        probe.await("started", 2 * cluster.workers().size());
        assertRejected(cluster, call);
        for (NodeId worker : cluster.workers()) {
            assertEquals(
                    3,
                    result(spawnOn(
                            cluster,
                            worker,
                            ContractFunctionsCalls.add(1, 2).memory("1KB").maxPerNode(1))));
            assertEquals(2, probe.count("on " + worker));
        }
        probe.open();
        for (JoinHandle<String> each : all) {
            result(each);
        }
    }

    @Test
    void aCallThatIsCancelledWhileItWaitsForMemoryFreesItsPlace() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        JoinHandle<String> holder =
                spawn(cluster, ContractFunctionsCalls.blocks(probe.name()).memory(MEMORY));
        probe.await("started", 1);
        Call<Integer> single = ContractFunctionsCalls.add(1, 2).maxPerNode(1);
        JoinHandle<Integer> waiting = spawn(cluster, single.memory("1KB"));
        JoinHandle<Integer> next = spawn(cluster, single);
        assertRejected(cluster, single);
        waiting.cancel();
        assertEquals(3, result(next));
        probe.open();
        result(holder);
    }

    @Test
    void smallChildrenDoNotWaitBehindTheNextParents() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Probe probe = Probe.create();
        Call<Integer> parent = NeedsFunctionsCalls.parent(
                        probe.name(), cluster.workers().getFirst().name())
                .memory(MEMORY / 2 + 1);
        List<JoinHandle<Integer>> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            all.addAll(cluster.caller().spawnEverywhere(parent.on(WORKERS)));
        }
        assertRejected(cluster, parent);
        probe.open();
        for (JoinHandle<Integer> each : all.reversed()) {
            assertEquals(3, result(each));
        }
    }

    @Test
    void theAmountsAreNotAmongTheLabels() {
        ClusterFixture cluster = cluster();
        String nodes = cluster.caller().self() + " " + cluster.caller().nodes();
        assertFalse(nodes.contains("resource/"), nodes);
    }
}
