package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfiguredRuntime;
import dev.hypha.coordination.Coordination;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A local runtime whose variables name other members.
class WithoutNetworkTest {
    private static DistributedRuntime open(Map<String, String> more) {
        Map<String, String> variables = new HashMap<>(
                Map.of("HYPHA_COORDINATION_ALGORITHM", "raft", "HYPHA_COORDINATION_FOLDER", "target/unused"));
        variables.putAll(more);
        return ConfiguredRuntime.start(ClusterConfig.ofEnvironment(variables), _ -> {}, _ -> {});
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "HYPHA_COORDINATION_MEMBERS; a,b,c",
                "HYPHA_COORDINATION_MEMBERS; b",
                "HYPHA_COORDINATION_EXPECT; 3"
            })
    void itGrantsNoLockUnlessItsModeIsSet(String variable, String value) throws InterruptedException {
        try (DistributedRuntime runtime = open(Map.of(variable, value, "HYPHA_NODE", "a"))) {
            assertHas(
                    assertThrows(
                            IllegalStateException.class,
                            () -> Coordination.of(runtime).tryLock("office", Duration.ofHours(1))),
                    "HYP-COORD-016",
                    "set listen, and peers or discovery",
                    "mode: local");
        }
        try (DistributedRuntime runtime = open(Map.of(variable, value, "HYPHA_MODE", "local"))) {
            assertTrue(Coordination.of(runtime)
                    .tryLock("office", Duration.ofHours(1))
                    .isPresent());
        }
    }
}
