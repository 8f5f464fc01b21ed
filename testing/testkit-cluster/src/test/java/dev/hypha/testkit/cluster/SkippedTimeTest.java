package dev.hypha.testkit.cluster;

import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Event;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class SkippedTimeTest {
    @DistributedFunction(idempotent = true)
    static int subscription(int months) throws InterruptedException {
        Durable durable = Durable.current();
        durable.sleep("month", ofDays(30));
        return months == 1 ? 0 : durable.continueAsNew(SkippedTimeTestCalls.subscription(months - 1));
    }

    @DistributedFunction(idempotent = true)
    static int customer(int months) throws InterruptedException {
        return Durable.current()
                .step("plan", SkippedTimeTestCalls.subscription(months))
                .join();
    }

    @DistributedFunction(idempotent = true)
    static int charge() {
        return 1 / (TaskContext.current().attempt() - 1);
    }

    @DistributedFunction(idempotent = true)
    static String race() throws InterruptedException {
        Durable durable = Durable.current();
        var retries = new RetryPolicy(2, ofDays(1), ofDays(1));
        durable.step("charge", SkippedTimeTestCalls.charge().retrying(retries)).join();
        durable.step("plan", SkippedTimeTestCalls.subscription(3));
        return durable.awaitFirst("end", ofDays(100), Event.step("plan"))
                .map(Event::name)
                .orElse("too late");
    }

    @ClusterTest(nodes = 1)
    void eachSkipPassesOneWaitAlsoInAStep(Durable durable, DurableClock clock) throws InterruptedException {
        Instant begun = clock.now();
        Submitted<Integer> customer = durable.submit("customer", SkippedTimeTestCalls.customer(4));
        for (int month = 1; month <= 4; month++) {
            assertEquals(
                    30L * month,
                    Duration.between(begun, clock.skip("customer", "month")).toDays());
        }
        assertEquals(0, customer.join());
    }

    @DistributedFunction(idempotent = true)
    static boolean trial() throws InterruptedException {
        Durable.current().sleep("trial", ofDays(14));
        return Durable.current().await("payment", Boolean.class, ofDays(2)).isPresent();
    }

    @ClusterTest(nodes = 1)
    void skippingAFinishedWaitMovesNothing(Durable durable, DurableClock clock) throws InterruptedException {
        durable.submit("trial", SkippedTimeTestCalls.trial());
        Instant ended = clock.skip("trial", "trial");
        assertEquals(0, Duration.between(ended, clock.skip("trial", "trial")).toDays());
    }

    @ClusterTest(nodes = 1)
    void theClockMovesOnlyWhileAllCallsWait(Durable durable, DurableClock clock) throws InterruptedException {
        Instant begun = clock.now();
        Submitted<String> race = durable.submit("race", SkippedTimeTestCalls.race(), Start.after(ofDays(2)));
        Submitted<Integer> other = durable.submit("other", SkippedTimeTestCalls.subscription(12));

        assertEquals(93, Duration.between(begun, clock.skipUntilEnded("race")).toDays());
        assertEquals("plan", race.join());
        assertFalse(other.status().state().hasEnded());
    }
}
