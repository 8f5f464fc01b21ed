package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.TestClock;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The clock of a test learns how far it may move.
@Timeout(180)
class IdleTimeTest extends WithWorkers {
    private Duration awaitIdle() {
        return Await.value(() -> TestClock.idleTime(runtime), Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void itIsIdleUntilTheNextTimerAndNotWhileACallWorks() throws Exception {
        start();
        assertEquals(Duration.ZERO, awaitIdle());
        CountDownLatch gate = hold("work");
        durable.submit("late", once("late"), Start.after(ofDays(9).plusHours(1)));
        submitParent("order", () -> {
            String done = step("work");
            Durable.current().sleep("pause", ofDays(2).plusHours(1));
            return done;
        });
        awaitStarts("work", 1);
        assertEquals(Optional.empty(), TestClock.idleTime(runtime));

        gate.countDown();
        assertEquals(2, awaitIdle().toDays());
        advance(ofDays(3));
        assertEquals(6, awaitIdle().toDays());
        assertEquals(CallState.SUCCEEDED, describe("order").status().state());
    }
}
