package dev.hypha.blobs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.blobs.internal.DeliveryMessage.Kind;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryMessageTest {
    /// Nodes of other releases read these, so they never change.
    private static final Map<String, DeliveryMessage> VERSION_1 = Map.of(
            "1 WANTED a:b ", new DeliveryMessage(Kind.WANTED, "a:b", ""),
            "1 COMING a:b ", new DeliveryMessage(Kind.COMING, "a:b", ""),
            "1 FAILED a:b it finds no copy", new DeliveryMessage(Kind.FAILED, "a:b", "it finds no copy"));

    @Test
    void version1KeepsItsBytes() {
        VERSION_1.forEach((text, message) -> {
            assertEquals(text, new String(message.bytes(), UTF_8));
            assertEquals(Optional.of(message), DeliveryMessage.of(text.getBytes(UTF_8)));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1 WANTED", "2 WANTED a:b ", "1 LATER a:b "})
    void otherMessagesAreIgnored(String text) {
        assertEquals(Optional.empty(), DeliveryMessage.of(text.getBytes(UTF_8)));
    }
}
