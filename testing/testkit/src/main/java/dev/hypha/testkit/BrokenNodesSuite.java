package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A node that fails calls does not take the calls of the sound ones, and bad inputs do not count against nodes.
abstract class BrokenNodesSuite extends ContractSuite {
    private static String reason(ClusterFixture cluster, Call<?> call, NodeId node) {
        return cluster.caller().explain(call.on(WORKERS)).verdicts().stream()
                .filter(each -> each.node().equals(node))
                .findFirst()
                .orElseThrow()
                .reason();
    }

    @Test
    void aBrokenNodeIsAvoidedUntilItHasRecovered() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(3).concurrency(2));
        NodeId broken = cluster.workers().getLast();
        Probe probe = Probe.create();
        Call<String> call = BadFunctionsCalls.brokenOn(probe.name(), broken.name());
        List<JoinHandle<String>> handles = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            handles.add(spawn(cluster, call.retrying(RetriedFunctions.attempts(2))));
        }
        for (JoinHandle<String> each : handles) {
            assertNotEquals(broken.name(), result(each)); // a waiting retry must not move to the free slots there
        }
        String reason = reason(cluster, call, broken);
        assertTrue(reason.contains("is avoided") && reason.contains("the disk is full"), reason);

        probe.open();
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!result(spawn(cluster, call)).equals(broken.name())) {
            assertTrue(System.nanoTime() - end < 0, "the node gets no calls again");
        }
        assertFalse(reason(cluster, call, broken).contains("avoided"));
    }

    @Test
    void aKeyLeavesItsBrokenNodeAfterTwoAttemptsAndStillRunsOnce() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(3));
        Probe probe = Probe.create();
        Call<String> any = BadFunctionsCalls.brokenOn(probe.name(), "").idempotencyKey("may");
        String home =
                cluster.caller().explain(any.on(WORKERS)).chosen().orElseThrow().name();
        Call<String> call = BadFunctionsCalls.brokenOn(probe.name(), home)
                .idempotencyKey("may")
                .retrying(RetriedFunctions.attempts(3));
        String other = result(spawn(cluster, call));
        assertEquals(other, result(spawn(cluster, call)));
        assertEquals(List.of(home, home, other), probe.marks());
    }

    @Test
    void anInputThatFailsEverywhereCountsAgainstNoNode() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(3));
        Call<Void> call = RetriedFunctionsCalls.fail(Probe.create().name(), RetriedFunctions.Way.BAD_INVOICE);
        for (int i = 0; i < 30; i++) {
            failure(spawn(cluster, call.retrying(RetriedFunctions.attempts(1 + i % 3))));
            for (NodeId each : cluster.workers()) {
                assertFalse(reason(cluster, call, each).contains("avoided"));
            }
        }
    }
}
