package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Scopes that decide when their calls start.
abstract class PacedScopesSuite extends ContractSuite {
    private static final RetryPolicy AT_ONCE = new RetryPolicy(2, Duration.ZERO, Duration.ZERO);

    private final Probe probe = Probe.create();

    private Call<String> failsTwice() {
        return LimitedFunctionsCalls.hangs(probe.name())
                .timeLimit(Duration.ofMillis(1))
                .retrying(AT_ONCE.evenAfterTimeout())
                .on(WORKERS);
    }

    @Test
    void aRateHoldsBackCallsAndRetries() throws InterruptedException {
        try (JoinScope<String> scope = cluster().caller().<String>scope(8).rate(1, Duration.ofDays(1))) {
            JoinHandle<String> first = scope.spawn(failsTwice());
            probe.await("started", 1);
            assertFalse(failure(scope.spawn(failsTwice().within(Duration.ofMillis(200))))
                    .mayHaveRun());
            assertFalse(first.isDone());
            assertThrows(IllegalStateException.class, () -> scope.rate(2, Duration.ofDays(1)));
        }
        assertEquals(1, probe.count("started"));
    }

    @Test
    void eachAttemptGetsItsTurn() throws InterruptedException {
        try (JoinScope<String> scope = cluster().caller().<String>scope(8).rate(2, Duration.ofMillis(20))) {
            assertEquals(
                    3,
                    scope.outcomes(Map.of(1, failsTwice(), 2, failsTwice(), 3, failsTwice()))
                            .size());
        }
        assertEquals(6, probe.count("started"));
    }

    @Test
    @Timeout(120)
    void aScopeWithoutAWindowGrowsAndKeepsUnreadOutcomes() throws InterruptedException {
        try (JoinScope<String> scope = cluster().caller().scope()) {
            Call<String> call = ContractFunctionsCalls.blocks(probe.name()).on(WORKERS);
            for (int i = 0; i < 70; i++) {
                var _ = scope.spawn(call);
            }
            probe.await("started", 70);
            probe.open();
            for (int i = 0; i < 300; i++) {
                var _ = scope.spawn(call);
            }
            for (int i = 0; i < 370; i++) {
                assertInstanceOf(Outcome.Success.class, scope.next());
            }
        }
    }

    @Test
    void aScopeWithoutAWindowReadsFewInputsWhileCallsCannotStart() {
        try (JoinScope<String> scope = cluster().caller().<String>scope().rate(1, Duration.ofDays(1))) {
            Call<String> call =
                    ContractFunctionsCalls.blocks(probe.name()).on(WORKERS).within(Duration.ofMillis(300));
            var outcomes = scope.each(IntStream.range(0, 1_000).boxed().toList(), _ -> call);
            assertInstanceOf(Outcome.Failed.class, outcomes.iterator().next());
            assertTrue(scope.counts().spawned() <= 32, scope.counts()::toString);
        }
    }
}
