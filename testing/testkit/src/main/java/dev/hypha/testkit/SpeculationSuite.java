package dev.hypha.testkit;

import static dev.hypha.testkit.SpeculatedFunctions.speculating;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Scopes that copy their slow calls.
abstract class SpeculationSuite extends ContractSuite {
    static final int QUICK_CALLS = 7;

    /// Long enough for a wrong copy or outcome to show.
    private static final Duration A_WHILE = Duration.ofMillis(300);

    private final Probe probe = Probe.create();
    private final Probe original = SpeculatedFunctions.run(probe.name(), 1);
    private final Probe copy = SpeculatedFunctions.run(probe.name(), 2);
    private final int[] input = {7};
    private final Call<String> slow =
            SpeculatedFunctionsCalls.held(probe.name(), input).on(WORKERS);

    private JoinScope<String> scope() {
        return severalWorkers(FixtureSpec.of(3).cancelGrace(Duration.ofSeconds(30)))
                .caller()
                .scope(8);
    }

    private JoinHandle<String> copied(JoinScope<String> scope, Call<String> call) throws InterruptedException {
        JoinHandle<String> handle = scope.spawn(call);
        input[0] = -1;
        original.await("started", 1);
        copy.await("started", 1);
        return handle;
    }

    private static void letThrow(Probe run) {
        run.mark("throw");
        run.open();
    }

    @Test
    void aCopyOnAnotherWorkerWinsWithTheArgumentsOfTheSpawn() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            JoinHandle<String> handle = copied(scope, slow);
            assertNotEquals(original.marks().getFirst(), copy.marks().getFirst());
            assertEquals(List.of(handle), scope.running());
            probe.await("progress of the copy", () -> handle.progress().done() == 2);
            copy.open();
            assertEquals("run 2 of 7", scope.next().orThrow());
            assertEquals("run 2 of 7", result(handle));
            original.await("stopped", 1);
            assertEquals(new JoinScope.Counts(QUICK_CALLS + 1, QUICK_CALLS + 1, 0), scope.counts());
        }
    }

    @Test
    void closingWaitsForTheLoser() throws InterruptedException {
        JoinScope<String> scope = speculating(scope());
        JoinHandle<String> handle = copied(scope, slow);
        copy.mark("clean up");
        original.open();
        assertEquals("run 1 of 7", result(handle));
        copy.await("stopped", 1);
        Thread closing = Thread.startVirtualThread(scope::close);
        assertFalse(closing.join(A_WHILE));
        copy.open();
        closing.join();
    }

    @Test
    void aCopyOutlivesAnOriginalThatFails() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            JoinHandle<String> handle = copied(scope, slow.retrying(RetryPolicy.NEVER));
            letThrow(original);
            assertEquals(Optional.empty(), handle.outcome(A_WHILE));
            copy.open();
            assertEquals("run 2 of 7", result(handle));
        }
    }

    @Test
    void aCallHasOneCopyAndFailsWhenBothHave() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            JoinHandle<String> handle = copied(scope, slow.retrying(RetryPolicy.NEVER));
            letThrow(copy);
            assertEquals(Optional.empty(), handle.outcome(A_WHILE));
            letThrow(original);
            assertInstanceOf(Failure.Threw.class, failure(handle));
            assertEquals(2, probe.count("run"));
        }
    }

    @Test
    void onlyTheOriginalIsRetriedAndItsFailureCounts() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            JoinHandle<String> handle = copied(scope, slow.retrying(new RetryPolicy(2, Duration.ZERO, Duration.ZERO)));
            List.of(SpeculatedFunctions.run(probe.name(), 3), original, copy).forEach(SpeculationSuite::letThrow);
            String message = failure(handle).message();
            assertTrue(message.contains("run 3 of 7"), message);
            assertEquals(3, probe.count("run"));
        }
    }

    @Test
    void aCancelStopsBoth() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            JoinHandle<String> handle = copied(scope, slow);
            handle.cancel();
            assertEquals(new Failure.Cancelled(true, false), failure(handle));
            assertEquals(2, original.count("stopped") + copy.count("stopped"));
        }
    }

    @Test
    void theDeadlineEndsBoth() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            assertInstanceOf(Failure.TimedOut.class, failure(scope.spawn(slow.within(A_WHILE))));
        }
        assertEquals(probe.count("run"), original.count("stopped") + copy.count("stopped"));
    }

    @Test
    void aTaskSpeculatesToo() throws InterruptedException {
        copy.open();
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(2));
        assertEquals("run 2 of 7", result(spawn(cluster, SpeculatedFunctionsCalls.speculatesInTask(probe.name()))));
    }

    @Test
    void callsThatAreBoundToANodeGetNoCopy() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(4));
        try (JoinScope<String> scope = speculating(cluster.caller().scope(8))) {
            var _ = scope.spawn(slow.idempotencyKey(probe.name()));
            var _ = scope.spawn(slow.on(WORKERS.by(new Strategy.Affinity("a"))));
            JoinHandle<String> last =
                    scope.spawn(slow.on(Placement.onNode(cluster.workers().getFirst())));
            probe.await("run", 3);
            assertEquals(Optional.empty(), last.outcome(A_WHILE));
            assertEquals(3, probe.count("run"));
        }
    }

    @Test
    void nothingIsCopiedWhileACallWaits() throws InterruptedException {
        try (JoinScope<String> scope = speculating(scope())) {
            String other = Probe.create().name();
            Probe failing = SpeculatedFunctions.run(other, 1);
            letThrow(failing);
            JoinHandle<String> pausing = scope.spawn(SpeculatedFunctionsCalls.held(other, input)
                    .on(WORKERS)
                    .idempotencyKey(other)
                    .retrying(new RetryPolicy(2, Duration.ofDays(1), Duration.ofDays(1))));
            failing.await("started", 1);
            failing.await("pause", () -> pausing.toString().contains("being placed"));
            assertEquals(Optional.empty(), scope.spawn(slow).outcome(A_WHILE));
            assertEquals(0, copy.count("started"));
            pausing.cancel();
            copy.await("started", 1);
        }
    }

    @Test
    void oneWorkerRunsACallOnceAndWrongUsesAreRefused() throws InterruptedException {
        try (JoinScope<String> scope = speculating(cluster().caller().scope(8))) {
            assertThrows(IllegalStateException.class, scope::speculate);
            assertThrows(IllegalArgumentException.class, () -> scope.spawn(ScopeFunctionsCalls.failsOnceStarted("")));
            copy.open();
            assertEquals(Optional.empty(), scope.spawn(slow).outcome(A_WHILE));
            original.open();
            assertEquals("run 1 of 7", scope.next().orThrow());
        }
    }
}
