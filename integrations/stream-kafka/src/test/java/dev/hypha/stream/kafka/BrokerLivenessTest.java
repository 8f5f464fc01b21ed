package dev.hypha.stream.kafka;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BrokerLivenessTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void anOutageAndTheTimeAfterItAreNoSilence() {
        BrokerLiveness liveness = new BrokerLiveness(Duration.ofSeconds(10), 0);
        assertFalse(liveness.isFresh(0));
        liveness.answered(SECOND, SECOND);
        assertTrue(liveness.isFresh(2 * SECOND));
        assertFalse(liveness.isRecovering(2 * SECOND));
        assertFalse(liveness.isFresh(3 * SECOND));
        liveness.answered(60 * SECOND, 60 * SECOND);
        assertTrue(liveness.isRecovering(69 * SECOND));
        assertFalse(liveness.isRecovering(70 * SECOND));
    }
}
