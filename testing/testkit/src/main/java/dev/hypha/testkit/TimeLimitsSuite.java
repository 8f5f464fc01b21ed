package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.RetryPolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A time limit applies to each attempt, from its start.
abstract class TimeLimitsSuite extends ContractSuite {
    private static final Duration LIMIT = Duration.ofMillis(100);

    private final Probe probe = Probe.create();

    @Test
    void eachAttemptIsStoppedAndTheFailureSaysWhere() throws InterruptedException {
        Failure failure = failure(spawn(
                cluster(),
                LimitedFunctionsCalls.hangs(probe.name())
                        .retrying(RetryPolicy.upTo(2).evenAfterTimeout())));
        assertEquals(new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, LIMIT), failure);
        assertTrue(
                ((Failure.TimedOut) failure)
                        .stack().stream()
                                .anyMatch(frame -> frame.getMethodName().equals("hangs")),
                failure::message);
        assertEquals(2, probe.count("started"));
    }

    @Test
    void aRetryNeedsTheRuleAndAnIdempotentFunction() throws InterruptedException {
        ClusterFixture cluster = cluster();
        RetryPolicy thrice = RetryPolicy.upTo(3);
        assertExceeds(spawn(cluster, LimitedFunctionsCalls.hangs(probe.name()).retrying(thrice)));
        assertExceeds(spawn(
                cluster,
                ContractFunctionsCalls.blocks(probe.name()).timeLimit(LIMIT).retrying(thrice.evenAfterTimeout())));
        assertEquals(2, probe.count("started"));
    }

    @Test
    void theTimeInAQueueDoesNotCount() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(1).concurrency(1));
        var _ = spawn(cluster, ContractFunctionsCalls.blocks(probe.name()).timeLimit(LIMIT.multipliedBy(3)));
        probe.await("started", 1);
        assertExceeds(spawn(cluster, LimitedFunctionsCalls.hangs(probe.name())));
        assertEquals(2, probe.count("started"));
    }

    @Test
    void aCallOverridesTheLimitOfItsFunction() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Call<Long> call = LimitedFunctionsCalls.remainingMinutes();
        assertTrue(result(spawn(cluster, call)) <= 60);
        assertTrue(result(spawn(cluster, call.timeLimit(Duration.ofDays(1_000_000)))) > 60);
        assertTrue(result(spawn(cluster, call.within(Duration.ofMinutes(5)))) <= 5);
    }

    @Test
    void aFunctionThatIgnoresItsLimitIsAbandoned() throws InterruptedException {
        ClusterFixture cluster = cluster(FixtureSpec.of(1).cancelGrace(LIMIT));
        try {
            assertExceeds(spawn(
                    cluster,
                    ContractFunctionsCalls.ignoresInterrupts(probe.name()).timeLimit(LIMIT)));
        } finally {
            probe.mark("release");
        }
    }

    private static void assertExceeds(JoinHandle<?> call) throws InterruptedException {
        assertTrue(assertInstanceOf(Failure.TimedOut.class, failure(call)).exceededTimeLimit());
    }
}
