package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The keys `reconnect-grace` and `dead-after` reach the settings of a node.
class NetworkKeysTest {
    @TempDir
    private Path folder;

    private ClusterSettings read(String keys, Map<String, String> variables) throws IOException {
        Path file = Files.writeString(folder.resolve("node.yaml"), "listen: tcp://127.0.0.1:0\n" + keys);
        ClusterSettings settings = new ClusterSettings();
        settings.apply(ClusterConfig.load(file, variables));
        return settings;
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0, 6000",
        "reconnect-grace: 0s, 0, 6000",
        "reconnect-grace: 5m, 300, 6000",
        "dead-after: 1s, 0, 1000"
    })
    void eachKeyChangesOnlyItsSetting(String key, long graceSeconds, long deadMillis) throws IOException {
        ClusterSettings settings = read(key, Map.of());
        assertEquals(Duration.ofSeconds(graceSeconds), settings.reconnectGrace);
        assertEquals(deadMillis, settings.membership.suspicionMinMillis());
    }

    @Test
    void variablesOverrideTheFile() throws IOException {
        ClusterSettings settings = read(
                "reconnect-grace: 5m\ndead-after: 2s", Map.of("HYPHA_RECONNECT_GRACE", "0s", "HYPHA_DEAD_AFTER", "1m"));
        assertEquals(Duration.ZERO, settings.reconnectGrace);
        assertEquals(60_000, settings.membership.suspicionMinMillis());
    }

    @ParameterizedTest
    @CsvSource({"reconnect-grace, -1s", "reconnect-grace, long", "dead-after, 999ms"})
    void aWrongValueIsNamed(String key, String value) {
        String message = assertThrows(RuntimeException.class, () -> read(key + ": " + value, Map.of()))
                .getMessage();
        assertTrue(message.contains(key) && message.contains(value) && message.contains("at least"), message);
    }
}
