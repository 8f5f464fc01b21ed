package dev.hypha.durable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What users have written cannot begin a line of the log.
@Timeout(180)
class QuotedTextTest extends WithWorkers {
    @Test
    void theMessageOfAFailureStaysOnItsLine() throws Exception {
        start();
        try (Warnings log = new Warnings()) {
            submitParent("id", () -> {
                throw new IllegalStateException("no\nERROR \u001b[31mred");
            });
            log.await("no?ERROR ?[31mred");
        }
    }
}
