package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfiguredRuntime;
import dev.hypha.coordination.Coordination;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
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

    /// Released programs have such settings, and are right while they are the only process.
    @Test
    void itWarnsIfTheSingleNodeIsAnother() {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            for (String keeper : List.of("web", "keeper")) {
                Map<String, String> variables = Map.of(
                        "HYPHA_COORDINATION_ALGORITHM", "single",
                        "HYPHA_COORDINATION_MEMBERS", keeper,
                        "HYPHA_NODE", "web");
                ConfiguredRuntime.start(ClusterConfig.ofEnvironment(variables), _ -> {}, _ -> {})
                        .close();
            }
        } finally {
            System.setErr(before);
        }

        assertHas(log.toString(UTF_8), "HYP-COORD-016", "not in that of node keeper");
        assertFalse(log.toString(UTF_8).contains("not in that of node web"));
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
