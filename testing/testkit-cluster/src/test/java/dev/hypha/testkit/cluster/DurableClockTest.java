package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Submitted;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class DurableClockTest {
    @DistributedFunction(idempotent = true)
    static String trial() throws InterruptedException {
        Durable durable = Durable.current();
        durable.sleep("trial", Duration.ofDays(14));
        return durable.await("payment", String.class, Duration.ofDays(2)).orElse("unpaid");
    }

    @ClusterTest(nodes = 1)
    void daysPassAtOnceAlsoForANodeThatRestarts(Durable durable, DurableClock clock, TestCluster cluster)
            throws InterruptedException {
        Instant begun = clock.now();
        Submitted<String> trial = durable.submit("trial/1", DurableClockTestCalls.trial());

        clock.skip("trial/1", "trial");
        cluster.drain("node-1", Duration.ofMinutes(1));
        cluster.restart("node-1");
        Instant ended = clock.skip("trial/1", "payment");

        assertEquals("unpaid", trial.join());
        assertEquals(16, Duration.between(begun, ended).toDays());
        assertThrows(AssertionError.class, () -> clock.skip("trial/1", "other"));
    }
}
