package dev.hypha.durable.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stored form of a progress timeout, which must stay readable.
class StoredProgressTimeoutTest {
    @Test
    void itIsOneMoreFieldOfTheOptions() {
        String stored = "{\"name\":\"film\",\"progressTimeout\":\"PT5S\"}";
        Optional<Duration> timeout = Optional.of(Duration.ofSeconds(5));
        EncodedCall bare =
                new EncodedCall(new CallKind(1, "convert", 0, "", ""), "{\"name\":\"film\"}", CheckedBytes.MISSING);
        assertEquals(stored, StoredOptions.withProgressTimeout(bare, timeout).options());
        assertEquals(timeout, StoredOptions.progressTimeoutIn(stored));
        assertEquals(Optional.empty(), StoredOptions.progressTimeoutIn("{\"name\":\"progressTimeout\"}"));
    }
}
