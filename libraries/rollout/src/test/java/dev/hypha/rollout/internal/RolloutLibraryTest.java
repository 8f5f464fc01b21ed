package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cluster.ConfigException;
import dev.hypha.cluster.ConfigValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RolloutLibraryTest {
    private final ConfigValues values = new ConfigValues().put("rollout.drive", "true", "drive");

    @Test
    void aDriverGetsItsStoreAndTheDefaults() {
        values.put("checkpoint.store", "Memory", "store").put("rollout.settings", "a=b", "settings");
        assertEquals(
                Map.of(
                        "rollout.store",
                        "memory",
                        "rollout.takeover",
                        "PT8S",
                        "rollout.allow",
                        "",
                        "rollout.settings.a",
                        "b"),
                values.read(Map.of()).observation().settings());
    }

    @Test
    void aDriverNeedsAStoreAndTimeForItsHeartbeat() {
        values.put("rollout.takeover", "500ms", "takeover");
        assertEquals(
                List.of(
                        "HYP-CONF-004 drive needs checkpoint.store, which all nodes that drive must share",
                        "HYP-CONF-002 takeover must be at least 1s, was '500ms'"),
                assertThrows(ConfigException.class, () -> values.read(Map.of())).problems());
    }
}
