package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An idempotency key combines the runs of several callers, and does not take away what one caller would have had.
abstract class KeysSuite extends ContractSuite {
    @Test
    void aCallWithAKeyIsRetriedAndItsSuccessIsRemembered() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Call<Integer> call = BadFunctionsCalls.failsOnce(probe.name()).idempotencyKey("may");
        assertEquals(1, result(spawn(cluster, call.retrying(RetriedFunctions.attempts(3)))));
        assertEquals(1, result(spawn(cluster, call)));
        assertEquals(2, probe.count("ran"));
    }

    @Test
    void aFailureIsRememberedForFirstAttempts() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Call<Integer> call = BadFunctionsCalls.failsOnce(probe.name()).idempotencyKey("may");
        assertInstanceOf(Failure.Threw.class, failure(spawn(cluster, call)));
        assertInstanceOf(Failure.Threw.class, failure(spawn(cluster, call)));
        assertEquals(1, probe.count("ran"));
    }

    @Test
    void theEndOfOneCallerDoesNotSettleAKeyForOthers() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Call<Integer> call = BadFunctionsCalls.repeatable(probe.name()).idempotencyKey("may");
        JoinHandle<Integer> first = spawn(cluster, call);
        probe.await("started", 1);
        first.cancel();
        assertInstanceOf(Failure.Cancelled.class, failure(first));

        JoinHandle<Integer> second = spawn(cluster, call);
        probe.await("started", 2);
        List<JoinHandle<Integer>> waiting = List.of(spawn(cluster, call), spawn(cluster, call));
        result(spawn(cluster, ContractFunctionsCalls.add(1, 2))); // the node has read those before this one
        second.cancel();
        probe.await("started", 3);
        probe.open();
        for (JoinHandle<Integer> each : waiting) {
            assertEquals(1, result(each));
        }
        assertEquals(3, probe.count("started"));
    }

    @Test
    void aFunctionThatIsNotIdempotentDoesNotStartTwiceForItsKey() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Call<String> call = ContractFunctionsCalls.blocks(probe.name()).idempotencyKey("may");
        JoinHandle<String> first = spawn(cluster, call);
        probe.await("started", 1);
        first.cancel();
        assertEquals(failure(first), failure(spawn(cluster, call)));
        assertEquals(1, probe.count("started"));
    }
}
