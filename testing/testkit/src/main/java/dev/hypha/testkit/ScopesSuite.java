package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.InputOutcome;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A scope limits the number of unfinished calls, returns outcomes as the calls end, and leaves no calls behind.
abstract class ScopesSuite extends ContractSuite {
    @Test
    void everyInputHasOneOutcome() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Set<Integer> results = new HashSet<>();
        try (JoinScope<Integer> scope = cluster.caller().scope(8)) {
            Iterable<Integer> inputs = () -> IntStream.range(0, 1000).iterator();
            for (Outcome<Integer> outcome :
                    scope.each(inputs, i -> ContractFunctionsCalls.add(i, 0).on(WORKERS))) {
                assertTrue(results.add(outcome.orThrow()));
                assertTrue(scope.counts().running() <= 8);
            }
            assertEquals(new JoinScope.Counts(1000, 1000, 0), scope.counts());
        }
        assertEquals(1000, results.size());
    }

    @Test
    void theWindowIsKept() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        try (JoinScope<String> scope = cluster.caller().scope(3)) {
            for (int i = 0; i < 3; i++) {
                var _ = scope.spawn(ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
            }
            probe.await("started", 3);
            Thread waiting = Thread.currentThread();
            Thread.ofVirtual().start(waiting::interrupt);
            assertThrows(
                    InterruptedException.class,
                    () -> scope.spawn(
                            ContractFunctionsCalls.blocks(probe.name()).on(WORKERS)));
            probe.open();
            for (int i = 0; i < 3; i++) {
                scope.next().orThrow();
            }
            assertThrows(NoSuchElementException.class, scope::next);
        }
        assertEquals(3, probe.count("started"));
    }

    @Test
    void leavingEarlyCancelsTheRestAndWaits() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Probe probe = Probe.create();
        JoinHandle<String> one;
        JoinHandle<String> two;
        try (JoinScope<String> scope = cluster.caller().scope(4)) {
            one = scope.spawn(ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
            two = scope.spawn(ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
            probe.await("started", 2);
        }
        assertTrue(one.isDone() && two.isDone());
        assertEquals(2, probe.count("cancelled"));
    }

    @Test
    void failuresAreOutcomesToo() throws InterruptedException {
        ClusterFixture cluster = cluster();
        try (JoinScope<Integer> scope = cluster.caller().scope(2)) {
            int failed = 0;
            for (Outcome<Integer> outcome : scope.each(
                    List.of("a", "b", "c"),
                    text -> ContractFunctionsCalls.throwingWithin(text).on(WORKERS))) {
                failed += outcome instanceof Outcome.Failed<?> ? 1 : 0;
            }
            assertEquals(3, failed);
            assertEquals(new JoinScope.Counts(3, 0, 3), scope.counts());
        }
    }

    @Test
    void eachOutcomeKnowsItsInput() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Map<String, String> failures = new HashMap<>();
        int succeeded = 0;
        try (JoinScope<Integer> scope = cluster.caller().scope(4)) {
            for (InputOutcome<String, Integer> text : scope.eachInput(
                    IntStream.range(0, 100).mapToObj(String::valueOf).toList(),
                    text -> (text.endsWith("7")
                                    ? ContractFunctionsCalls.throwingWithin(text)
                                    : ContractFunctionsCalls.add(Integer.parseInt(text), 1))
                            .on(WORKERS))) {
                switch (text) {
                    case InputOutcome(var input, Outcome.Success(var result)) -> {
                        assertEquals(Integer.parseInt(input) + 1, result);
                        succeeded++;
                    }
                    case InputOutcome(var input, Outcome.Failed(var _, var failure)) ->
                        failures.put(input, failure.message());
                }
                assertTrue(scope.counts().running() <= 4);
            }
        }
        assertEquals(90, succeeded);
        assertEquals(10, failures.size());
        failures.forEach((input, message) -> assertTrue(message.contains(input), message));
    }

    @Test
    void aLoopOverInputsLeavesOtherCallsAlone() throws InterruptedException {
        ClusterFixture cluster = cluster();
        try (JoinScope<Integer> scope = cluster.caller().scope(2)) {
            JoinHandle<Integer> other =
                    scope.spawn(ContractFunctionsCalls.add(40, 2).on(WORKERS));
            Set<Integer> inputs = new HashSet<>();
            for (InputOutcome<Integer, Integer> number : scope.eachInput(
                    List.of(1, 2, 3), i -> ContractFunctionsCalls.add(i, 0).on(WORKERS))) {
                assertEquals(number.input(), number.outcome().orThrow());
                inputs.add(number.input());
            }
            assertEquals(Set.of(1, 2, 3), inputs);
            assertEquals(other.join(), scope.next().orThrow());
            assertThrows(NoSuchElementException.class, scope::next);
        }
    }

    @Test
    void unreadOutcomesOfOthersDoNotEndALoopEarly() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        try (JoinScope<Integer> scope = cluster.caller().scope(1)) {
            JoinHandle<Integer> other =
                    scope.spawn(ContractFunctionsCalls.add(40, 2).on(WORKERS));
            assertEquals(42, other.join());
            probe.await("end of the other call", () -> scope.counts().running() == 0);
            var inputs = scope.eachInput(
                            List.of(1), i -> ContractFunctionsCalls.add(i, 0).on(WORKERS))
                    .iterator();
            assertThrows(IllegalStateException.class, inputs::hasNext);
            assertEquals(42, scope.next().orThrow());
            assertEquals(1, inputs.next().input());
        }
    }

    @Test
    void aCancelledScopeSpawnsNoMore() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        try (JoinScope<String> scope = cluster.caller().scope(2)) {
            JoinHandle<String> handle =
                    scope.spawn(ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
            scope.cancel();
            assertTrue(failure(handle).code().startsWith("HYP-CALL"));
            assertThrows(
                    IllegalStateException.class,
                    () -> scope.spawn(
                            ContractFunctionsCalls.blocks(probe.name()).on(WORKERS)));
        }
    }

    @Test
    void closingWaitsForNestedCallsButTheOutcomeDoesNot() throws InterruptedException {
        Probe probe = Probe.create();
        JoinScope<Void> scope = cluster(FixtureSpec.of(2)).caller().scope(1);
        result(scope.spawn(ScopeFunctionsCalls.leavesNested(probe.name(), 3).on(WORKERS)));

        closeAndOpen(scope, probe);

        assertEquals(List.of("started", "CANCELLED", "clean", "closed"), probe.marks());
    }

    @Test
    void closingWaitsForTheFunctionOfACallThatHasTimedOut() throws InterruptedException {
        Probe probe = Probe.create();
        ClusterFixture cluster = cluster();
        for (long millis = 100;
                probe.count("started") == 0;
                millis *= 2) { // on a busy machine it expires before it starts
            probe = Probe.create();
            JoinScope<Void> scope = cluster.caller().<Void>scope(1).within(Duration.ofMillis(millis));
            assertInstanceOf(
                    Failure.TimedOut.class,
                    failure(scope.spawn(
                            ScopeFunctionsCalls.cleansUp(probe.name()).on(WORKERS))));
            closeAndOpen(scope, probe);
        }

        assertEquals(List.of("started", "DEADLINE", "clean", "closed"), probe.marks());
    }

    @Test
    void aScopeCanCloseWithoutTheFunctionOfACallThatHasTimedOut() throws InterruptedException {
        Probe probe = Probe.create();
        ClusterFixture cluster = cluster(FixtureSpec.of(1).cancelGrace(Duration.ofHours(1)));
        for (long millis = 100; probe.count("started") == 0; millis *= 2) {
            probe = Probe.create();
            JoinScope<Void> scope = cluster.caller()
                    .<Void>scope(1)
                    .within(Duration.ofMillis(millis))
                    .waitOnlyForOutcomes();
            assertInstanceOf(
                    Failure.TimedOut.class,
                    failure(scope.spawn(
                            ScopeFunctionsCalls.cleansUp(probe.name()).on(WORKERS))));
            scope.close();
            probe.mark("closed");
            probe.open();
        }
        probe.await("clean", 1);

        assertEquals(
                List.of("closed", "clean"),
                probe.marks().stream().filter(mark -> mark.startsWith("cl")).toList());
    }

    /// Opens the probe when closing the scope waits, or has returned.
    private static void closeAndOpen(JoinScope<?> scope, Probe probe) throws InterruptedException {
        Thread closing = Thread.startVirtualThread(() -> {
            scope.close();
            probe.mark("closed");
        });
        probe.await("wait of close", () -> closing.getState() != Thread.State.RUNNABLE);
        probe.open();
        closing.join();
    }
}
