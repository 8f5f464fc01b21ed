package dev.hypha.stream.kafka;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ContactTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void anOutageAndTheTimeAfterItAreNoSilence() {
        Contact contact = new Contact(Duration.ofSeconds(10), 0);
        assertFalse(contact.isFresh(0));
        contact.answered(SECOND, SECOND);
        assertTrue(contact.isFresh(2 * SECOND));
        assertFalse(contact.isRecovering(2 * SECOND));
        assertFalse(contact.isFresh(3 * SECOND));
        contact.answered(60 * SECOND, 60 * SECOND);
        assertTrue(contact.isRecovering(69 * SECOND));
        assertFalse(contact.isRecovering(70 * SECOND));
    }
}
