package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void aPortIsNotReturnedAgainBeforeItsServerHasStarted() {
        assertEquals(
                400, IntStream.generate(FreePorts::next).limit(400).distinct().count());
    }
}
