package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackTest {
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LocalHost", "127.0.0.1", "127.8.9.10", "::1", "[::1]", "[0:0:0:0:0:0:0:1]"})
    void theseAreThisMachine(String host) {
        assertTrue(Loopback.isHost(host));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "db", "localhost.example.org", "127.0.0.1.example.org", "127.0.0.999", "0.0.0.0", "[::]"})
    void theseMayBeAnother(String host) {
        assertFalse(Loopback.isHost(host));
    }
}
