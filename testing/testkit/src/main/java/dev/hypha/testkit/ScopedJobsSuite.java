package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.InputOutcome;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.testkit.internal.Provokes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// With a scope, a job of many calls has results by key, one deadline, and progress.
abstract class ScopedJobsSuite extends ContractSuite {
    @Test
    void resultsKeepTheOrderOfTheirKeys() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Map<String, Call<Integer>> calls = new LinkedHashMap<>();
        for (int i = 100; i > 0; i--) {
            calls.put("number " + i, ContractFunctionsCalls.add(i, 0).on(WORKERS));
        }
        try (JoinScope<Integer> scope = cluster.caller().scope(3)) {
            Map<String, Integer> results = scope.results(calls);
            assertEquals(List.copyOf(calls.keySet()), List.copyOf(results.keySet()));
            results.forEach((key, result) -> assertEquals("number " + result, key));
            assertEquals(Map.of(), scope.results(Map.of()));
        }
    }

    @Test
    void theFirstFailureNamesItsKeyAndCancelsTheRest() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Map<String, Call<String>> calls = new LinkedHashMap<>();
        calls.put("slow", ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
        calls.put("bad", ScopeFunctionsCalls.failsOnceStarted(probe.name()).on(WORKERS));
        calls.put("late", ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
        try (JoinScope<String> scope = cluster.caller().scope(2)) {
            CallFailedException thrown = assertThrows(CallFailedException.class, () -> scope.results(calls));
            assertTrue(thrown.toString().contains("[bad]"), thrown.toString());
            probe.await("cancelled", 1);
            assertEquals(1, probe.count("started"), "a call was spawned after the failure");

            calls.put("bad", calls.get("bad").named("nightly"));
            thrown = assertThrows(CallFailedException.class, () -> scope.results(calls));
            assertTrue(thrown.toString().contains("[bad: nightly]"), thrown.toString());

            assertEquals(
                    "on", scope.spawn(ContractFunctionsCalls.echoText("on")).join(), "the scope is still open");
        }
    }

    @Test
    void outcomesByKeyHaveFailuresToo() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Map<Integer, Call<Integer>> calls = new LinkedHashMap<>();
        for (int i = 9; i >= 0; i--) {
            calls.put(
                    i,
                    (i % 2 == 0 ? ContractFunctionsCalls.add(i, 0) : ContractFunctionsCalls.throwingWithin("odd"))
                            .on(WORKERS));
        }
        try (JoinScope<Integer> scope = cluster.caller().scope(3)) {
            Map<Integer, Outcome<Integer>> outcomes = scope.outcomes(calls);
            assertEquals(List.copyOf(calls.keySet()), List.copyOf(outcomes.keySet()));
            outcomes.forEach((key, outcome) -> {
                switch (outcome) {
                    case Outcome.Success(var result) -> assertEquals(key, result);
                    case Outcome.Failed(var call, var _) ->
                        assertEquals(String.valueOf(key), call.name().orElseThrow());
                }
            });
            assertEquals(new JoinScope.Counts(10, 5, 5), scope.counts());
        }
    }

    @Test
    void aScopeThatIsCancelledMeanwhileLeavesNoKeyWithoutAnOutcome() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Map<Integer, Call<String>> calls = new LinkedHashMap<>();
        for (int i = 0; i < 5; i++) {
            calls.put(i, ContractFunctionsCalls.blocks(probe.name()).on(WORKERS));
        }
        try (JoinScope<String> scope = cluster.caller().scope(2)) {
            Thread.ofVirtual().start(() -> {
                try {
                    probe.await("started", 2);
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
                scope.cancel();
            });
            Map<Integer, Outcome<String>> outcomes = scope.outcomes(calls);
            assertEquals(calls.keySet(), outcomes.keySet());
            outcomes.values().forEach(each -> assertInstanceOf(Outcome.Failed.class, each));
            assertThrows(IllegalStateException.class, () -> scope.outcomes(calls));
        }
    }

    @Test
    void whenTheTimeOfAScopeIsUpEveryInputStillHasAnOutcome() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Probe probe = Probe.create();
        Duration time = Duration.ofMillis(300);
        Set<Integer> inputs = new HashSet<>();
        try (JoinScope<String> scope = cluster.caller().<String>scope(4).within(time)) {
            Call<String> call = ContractFunctionsCalls.blocks(probe.name()).on(WORKERS);
            for (InputOutcome<Integer, String> each :
                    scope.eachInput(IntStream.range(0, 100).boxed().toList(), i -> call)) {
                var failed = assertInstanceOf(Outcome.Failed.class, each.outcome());
                assertEquals(
                        time,
                        assertInstanceOf(Failure.TimedOut.class, failed.failure())
                                .timeout());
                inputs.add(each.input());
            }
            assertEquals(100, inputs.size());
            assertTrue(probe.count("started") <= 4, "calls ran after the deadline");

            JoinHandle<String> late = scope.spawn(call);
            assertSame(call, late.call());
            assertEquals(new Failure.TimedOut(Failure.TimedOut.Phase.PLACING, time), failure(late));
            assertThrows(IllegalStateException.class, () -> scope.within(time));
        }
    }

    @Test
    void aLoopEndsWithTheExceptionOfTheFunctionThatMakesItsCalls() throws InterruptedException {
        ClusterFixture cluster = cluster();
        IllegalArgumentException unreadable = new IllegalArgumentException("2 cannot be read");
        try (JoinScope<Integer> scope = cluster.caller().scope(1)) {
            Iterator<InputOutcome<Integer, Integer>> outcomes = scope.eachInput(List.of(1, 2, 3), i -> {
                        if (i == 2) {
                            throw unreadable;
                        }
                        return ContractFunctionsCalls.add(i, 0).on(WORKERS);
                    })
                    .iterator();
            assertEquals(1, outcomes.next().input());
            assertSame(unreadable, assertThrows(IllegalArgumentException.class, outcomes::hasNext));
            assertEquals(
                    42,
                    scope.spawn(ContractFunctionsCalls.add(40, 2).on(WORKERS)).join(),
                    "the scope is still open");
        }
    }

    @Test
    void theSmallestDeadlineCounts() throws InterruptedException {
        ClusterFixture cluster = cluster();
        long hour = Duration.ofHours(1).toMillis();
        Call<Long> plain = ContractFunctionsCalls.remainingMillis().on(WORKERS);
        Call<Long> longer = plain.within(Duration.ofHours(3));
        Call<Long> shorter = plain.within(Duration.ofMinutes(30));
        try (JoinScope<Long> scope = cluster.caller()
                .<Long>scope(4)
                .within(Duration.ofHours(2))
                .within(Duration.ofHours(1))
                .within(Duration.ofHours(2))) {
            for (Call<Long> call : List.of(plain, longer)) {
                long remaining = result(scope.spawn(call));
                assertTrue(remaining <= hour && remaining > hour / 2, "remained " + remaining);
            }
            long remaining = result(scope.spawn(shorter));
            assertTrue(remaining <= hour / 2, "remained " + remaining);
            long ofTask = result(scope.spawn(
                    ScopeFunctionsCalls.remainingMillisInScope(3 * hour).on(WORKERS)));
            assertTrue(ofTask <= hour, "remained " + ofTask);
        }
    }

    @Test
    @Provokes("a listener that fails is called again")
    void aListenerHearsHowFarCallsAre() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(2));
        Probe probe = Probe.create();
        Map<TaskId, Progress> received = new ConcurrentHashMap<>();
        try (JoinScope<Void> scope = cluster.caller().<Void>scope(4).onProgress((call, progress) -> {
            received.put(call.id(), progress);
            throw new IllegalStateException("a listener that fails is called again");
        })) {
            Set<TaskId> calls = new HashSet<>();
            for (int i = 0; i < 3; i++) {
                calls.add(
                        scope.spawn(ContractFunctionsCalls.reports(probe.name()).on(WORKERS))
                                .id());
            }
            probe.await("progress of all", () -> received.keySet().equals(calls));
            assertEquals(Set.of(new Progress(3, 10, "three")), Set.copyOf(received.values()));
            assertEquals(calls, scope.running().stream().map(JoinHandle::id).collect(Collectors.toSet()));
            probe.open();
            for (int i = 0; i < 3; i++) {
                var _ = scope.next().orThrow();
            }
            assertEquals(List.of(), scope.running());
        }
    }

    @Test
    void aSlowListenerHearsTheLatestAndHoldsNothingUp() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        Probe listener = Probe.create();
        try (JoinScope<Void> scope = cluster.caller().<Void>scope(2).onProgress((_, progress) -> {
            listener.mark("got " + progress.done());
            try {
                listener.awaitOpen();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        })) {
            JoinHandle<Void> counting = scope.spawn(
                    ScopeFunctionsCalls.reportsUpTo(probe.name(), 500).on(WORKERS));
            listener.await("first report", () -> !listener.marks().isEmpty());
            probe.await("last report", () -> counting.progress().done() == 500);
            assertEquals(
                    3,
                    cluster.caller()
                            .spawn(ContractFunctionsCalls.add(1, 2).on(WORKERS))
                            .join());
            assertEquals(1, listener.marks().size());
            listener.open();
            listener.await("got 500", 1);
            assertTrue(Set.copyOf(listener.marks()).size() <= 2, "got more than the latest: " + listener.marks());
            probe.open();
        }
    }

    @Test
    void aClosedScopeTellsNoProgress() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        AtomicBoolean closed = new AtomicBoolean();
        AtomicInteger late = new AtomicInteger();
        for (int i = 0; i < 20; i++) {
            closed.set(false);
            try (JoinScope<Void> scope = cluster.caller().<Void>scope(2).onProgress((_, _) -> {
                listenerIsBusy();
                late.addAndGet(closed.get() ? 1 : 0);
            })) {
                var _ = scope.spawn(
                        ScopeFunctionsCalls.reportsUpTo(probe.name(), 100).on(WORKERS));
                probe.await("reported", i + 1);
            }
            closed.set(true);
        }
        assertEquals(0, late.get());
    }

    private static void listenerIsBusy() {
        LockSupport.parkNanos(1_000_000);
    }
}
