package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The three members of a Raft group run a stream job, and are upgraded one by one over mutual TLS. Each restarts under
/// its name and with its folder, as `docs/releases.md` describes.
///
/// It takes minutes, so only `./hypha trial upgrade` runs it. The build checks the same files and messages one by one.
@EnabledIfSystemProperty(named = Trial.PROPERTY, matches = "true", disabledReason = "only ./hypha trial runs it")
@Timeout(600)
@Tag("trial")
@Tag("process")
class ServicesUpgradeTrialTest {
    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.with("stream");
    }

    @ParameterizedTest
    @MethodSource("states")
    void upgradeLosesAndDoublesNothing(ReleasedState state) throws Exception {
        Program today = Program.withStream("today", ClassPath.forPrograms());
        try (BusyCluster cluster = new BusyCluster(folder)) {
            cluster.found(state);
            for (String node : BusyCluster.NODES) {
                assertEquals(!state.isSecond(), cluster.takesNewCommands());
                cluster.drain(node);
                cluster.start(node, today);
                cluster.assertWorks();
            }
            assertTrue(cluster.takesNewCommands());
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void upgradeSurvivesKilledNodesOfBothVersions(ReleasedState state) throws Exception {
        Program today = Program.withStream("today", ClassPath.forPrograms());
        try (BusyCluster cluster = new BusyCluster(folder)) {
            cluster.found(state);
            for (String node : List.of("a", "a", "b", "a", "c")) {
                cluster.kill(node);
                cluster.start(node, today);
                cluster.assertWorks();
            }
        }
    }
}
