package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Limits and order by key.
@Timeout(180)
class LimitsTest extends WithWorkers {
    private static Start key(String key) {
        return Start.NOW.limitedBy("mail", key);
    }

    @Test
    void aLongLineHoldsItsLimitAndDelaysNoOtherKey() throws Exception {
        start(4, builder -> builder.nodes(2));
        CountDownLatch gate = hold("big");
        for (int i = 0; i < 20; i++) {
            durable.submit("big" + i, once("big"), key("big"));
        }
        assertHas(describe("big0").status().reason(), "'mail' is not defined");
        durable.limit("mail", Limit.running(2));
        awaitStarts("big", 2);
        for (int i = 0; i < 3; i++) {
            durable.submit("small" + i, once("small"), key("small" + i)).join();
        }
        assertEquals(2, scripts.starts("big"));
        assertEquals(
                "it waits for the key 'big' of the limit 'mail' (2 running)",
                describe("big9").status().reason());

        durable.limit("mail", Limit.running(3));
        awaitStarts("big", 3);
        gate.countDown();
        join("big19");
        assertEquals(Map.of("mail", Limit.running(3)), durable.operator().limits());
    }

    @Test
    void oneAtATimeKeepsTheOrderThroughRetriesCrashesAndDeadLetters() throws Exception {
        start();
        durable.limit("mail", Limit.running(1));
        failAlways("first");
        var _ = hold("second");
        failAlways("third");
        durable.submit("1", repeatable("first").retrying(new RetryPolicy(2, ofHours(1), ofHours(1))), key("k"));
        durable.submit("2", repeatable("second"), key("k"));
        durable.submit("3", once("third"), key("k"));
        durable.submit("4", once("fourth"), key("k"));
        awaitState("1", CallState.DELAYED);
        advance(ofHours(1));
        assertHas(awaitState("1", CallState.FAILED).reason(), "It holds the key 'k'");
        assertHas(describe("2").status().reason(), "held by '1', which has failed");
        durable.submit("other", ScriptsCalls.fill(0), key("other")).join();

        scripts.define("first", () -> "mended");
        durable.operator().retry("1");
        awaitStarts("second", 1);
        Await.until(() -> describe("2").status().state() == CallState.RUNNING);
        scripts.define("second", () -> "again");
        crashAndRestart();
        awaitState("3", CallState.FAILED);
        assertTrue(durable.operator().cancel("3"));
        join("4");
        assertEquals(List.of("first", "first", "first", "second", "second", "third", "fourth"), scripts.starts());
    }

    @Test
    void aRateCountsStartsAndNotAdmissions() throws Exception {
        start();
        durable.limit("mail", Limit.NONE.starts(3, ofHours(1)));
        durable.operator().pause("test.once");
        for (int i = 0; i < 7; i++) {
            durable.submit("m" + i, once("mail"), key("k"));
        }
        for (int hours = 0; hours < 2; hours++) {
            advance(ofHours(1));
            durable.submit("paused" + hours, ScriptsCalls.fill(0), key("other" + hours))
                    .join();
        }
        durable.operator().resume("test.once");
        for (int expected : List.of(3, 6, 7)) {
            for (int i = 0; i < expected; i++) {
                join("m" + i);
            }
            advance(ofMinutes(30));
            durable.submit("turn" + expected, ScriptsCalls.fill(0), key("turn" + expected))
                    .join();
            assertEquals(expected, scripts.starts("mail"));
            advance(ofMinutes(30));
        }
    }
}
