package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.RetryPolicy;
import dev.hypha.RetryRules;
import dev.hypha.ThrowableData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A node survives its functions: every call gets an outcome, its slot is free afterwards, and other calls go on.
abstract class BadFunctionsSuite extends ContractSuite {
    private ClusterFixture oneSlot() {
        return cluster(FixtureSpec.of(1).concurrency(1).cancelGrace(Duration.ofMillis(200)));
    }

    private static void assertGoesOn(ClusterFixture cluster) throws InterruptedException {
        assertEquals(3, result(spawn(cluster, ContractFunctionsCalls.add(1, 2))));
    }

    private static ThrowableData thrown(ClusterFixture cluster, Call<?> call) throws InterruptedException {
        return assertInstanceOf(Failure.Threw.class, failure(spawn(cluster, call)))
                .thrown();
    }

    @Test
    void anyExceptionIsDescribedInLimitedSpace() throws InterruptedException {
        ClusterFixture cluster = oneSlot();
        for (BadFunctions.Trouble each : BadFunctions.Trouble.values()) {
            int length =
                    thrown(cluster, BadFunctionsCalls.fail(each)).stackTrace().length();
            assertTrue(length < 200_000, each + " takes " + length + " characters");
        }
        assertGoesOn(cluster);
    }

    @Test
    void anExceptionThatAppearsAgainIsCopiedOnce() throws InterruptedException {
        ThrowableData thrown = thrown(cluster(), BadFunctionsCalls.fail(BadFunctions.Trouble.SUPPRESSED_LOOP));
        assertEquals("cannot close 0", thrown.suppressed().getFirst().message());
        ThrowableData again = thrown.suppressed().getFirst().cause().orElseThrow();
        assertEquals("the connection broke", again.message());
        assertEquals(List.of(), again.suppressed());
    }

    @Test
    void aCallWhoseExceptionHangsCanBeCancelled() throws InterruptedException {
        ClusterFixture cluster = oneSlot();
        Probe probe = Probe.create();
        JoinHandle<Void> handle = spawn(cluster, BadFunctionsCalls.failSlowly(probe.name()));
        probe.await("describes", 1);
        handle.cancel();
        assertEquals(new Failure.Cancelled(true, true), failure(handle));
        assertGoesOn(cluster);
        probe.open();
    }

    @Test
    void anErrorOfAValueFailsOnlyItsCall() throws InterruptedException {
        ClusterFixture cluster = oneSlot();
        assertEquals(
                "HYP-WIRE-005",
                failure(spawn(cluster, BadFunctionsCalls.lockedResult())).code());
        List<BadFunctions.Locked> locked = List.of(new BadFunctions.Locked(1));
        assertEquals(
                "HYP-WIRE-004",
                failure(spawn(cluster, BadFunctionsCalls.lockedArgument(locked)))
                        .code());
        assertGoesOn(cluster);
    }

    @Test
    void anErrorOfARetryConditionEndsTheCall() throws InterruptedException {
        RetryRules rules = RetryPolicy.upTo(3).unless(_ -> {
            throw new AssertionError("no rule");
        });
        JoinHandle<Integer> handle = spawn(
                cluster(), BadFunctionsCalls.failsOnce(Probe.create().name()).retrying(rules));
        assertInstanceOf(Failure.Threw.class, failure(handle));
        String message = String.valueOf(
                assertThrows(CallFailedException.class, handle::join).getMessage());
        assertTrue(message.contains("threw java.lang.AssertionError: no rule"), message);
    }

    @Test
    void listenersThatThrowOrHangStopNeitherTheCancellationNorOtherCalls() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        JoinHandle<String> other = spawn(cluster, ContractFunctionsCalls.blocks(probe.name()));
        JoinHandle<Void> throwing = spawn(cluster, BadFunctionsCalls.listens(probe.name(), false));
        JoinHandle<Void> hanging = spawn(cluster, BadFunctionsCalls.listens(probe.name(), true));
        probe.await("started", 3);
        hanging.cancel();
        throwing.cancel();
        assertEquals(new Failure.Cancelled(true, false), failure(throwing));
        assertEquals(new Failure.Cancelled(true, false), failure(hanging));
        probe.await("notified of CANCELLED", 2);
        assertGoesOn(cluster);
        probe.open();
        result(other);
    }

    @Test
    void aDeepChainSucceeds() throws InterruptedException {
        Call<Integer> chain = BadFunctionsCalls.chain(Probe.create().name(), 5_000, BadFunctions.End.RETURNS);
        assertEquals(5_000, result(spawn(oneSlot(), chain)));
    }

    @Test
    void aDeepChainIsCancelledToItsEnd() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        JoinHandle<Integer> handle =
                spawn(cluster, BadFunctionsCalls.chain(probe.name(), 4_000, BadFunctions.End.WAITS));
        probe.await("innermost", 1);
        handle.cancel();
        assertInstanceOf(Failure.Cancelled.class, failure(handle));
        probe.await("left", 1);
        assertGoesOn(cluster);
    }

    @Test
    void aDeepFailureHasAShortMessageThatNamesItsCause() throws InterruptedException {
        JoinHandle<Integer> handle =
                spawn(cluster(), BadFunctionsCalls.chain(Probe.create().name(), 300, BadFunctions.End.THROWS));
        Failure.Threw threw = assertInstanceOf(Failure.Threw.class, failure(handle));
        assertTrue(threw.thrown().isOrWasCausedBy("java.lang.IllegalArgumentException"));
        for (String message : List.of(
                threw.message(),
                String.valueOf(
                        assertThrows(CallFailedException.class, handle::join).getMessage()))) {
            assertTrue(
                    message.length() < 400 && message.contains("IllegalArgumentException: no rate for May"), message);
        }
    }

    @Test
    void aCallThatWaitsForAFutureOfItsChildLendsItsSlot() throws InterruptedException {
        ClusterFixture cluster = oneSlot();
        for (BadFunctions.Wait each : BadFunctions.Wait.values()) {
            assertEquals(3, result(spawn(cluster, BadFunctionsCalls.waitsByFuture(each))));
        }
        assertEquals(3, result(spawn(cluster, BadFunctionsCalls.returnsStageOfChild())));
    }

    @Test
    void aChildWithoutAPriorityHasThatOfItsParent() throws InterruptedException {
        Probe probe = Probe.create();
        result(spawn(oneSlot(), BadFunctionsCalls.spawnsChildren(probe.name()).priority(100)));
        assertEquals(List.of("inherited", "fifty", "zero"), probe.marks());
    }
}
