package dev.hypha.units;

import static dev.hypha.units.Nodes.ORDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import shop.ShopCalls;

/// Units outlast their workers.
@Timeout(240)
class RestartsTest {
    @TempDir
    private Path folder;

    @Test
    void unitsNeedNoUploadAfterAllWorkersWereReplacedAndThenKilled() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder)) {
            TestCluster cluster = nodes.cluster();
            nodes.activate("1");
            nodes.activate("2");
            for (int turn = 0; turn < 2; turn++) {
                for (String worker : cluster.workers()) { // the other one drains before this one has fetched anything
                    cluster.drain(worker, Duration.ofSeconds(30));
                    Files.move(folder.resolve(worker), folder.resolve(worker + "-" + turn));
                    cluster.restart(worker);
                    cluster.awaitConnected();
                }
            }
            nodes.assertServes("2");
            Await.until(() ->
                    nodes.files("node-1").size() == 4 && nodes.files("node-2").size() == 4);

            cluster.workers().forEach(cluster::kill);
            Coordination.of(cluster.client())
                    .registers("hypha-units", String.class)
                    .deleteAll("");
            nodes.files("node-2").forEach(RefusalsTest::damage);
            cluster.workers().forEach(cluster::restart);
            cluster.awaitConnected();
            Await.until(() -> nodes.states("shop:2").equals(List.of("loaded", "loaded")));
            nodes.assertServes("2");
            assertEquals("1", nodes.version("node-2", "shop:1"));
        }
    }

    @Test
    void aVersionWhoseFilesAreAllLostFailsWithACodeUntilItIsDeployedAgain() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder)) {
            nodes.activate("1");
            nodes.cluster().kill("node-1");
            nodes.files("node-1").forEach(RefusalsTest::damage);
            nodes.cluster().restart("node-1");
            nodes.cluster().awaitConnected();
            nodes.assertFails(ShopCalls.quote(ORDER).in("shop"), "HYP-UNIT-001", "HYP-UNIT-005", "deploy it again");
            nodes.activate("1");
            nodes.assertServes("1");
        }
    }

    /// The fixture is the folder of a worker that has removed `notes:1`, and has `notes:2` active.
    @Test
    void aFolderOfTheFirstFormatOpens() throws Exception {
        Path fixture = Path.of("src/test/resources/format-1");
        for (String part : List.of("states", "files")) {
            try (Stream<Path> files = Files.list(fixture.resolve(part))) {
                for (Path each : files.toList()) {
                    Files.copy(
                            each, Files.createDirectories(folder.resolve(part)).resolve(each.getFileName()));
                }
            }
        }
        String units = "units: {trusted-keys: ['"
                + Files.readString(fixture.resolve("public-key")).strip() + "'], folder: '" + folder + "'}";
        try (TestCluster cluster = TestCluster.start(
                1, ClusterTransport.TCP, 1, (_, node) -> Nodes.configure(node, folder.resolve("node.yaml"), units))) {
            UnitCopy copy = Units.of(cluster.client()).list().copies().getFirst();
            assertEquals("notes:2", copy.version());
            assertTrue(copy.active());
            assertEquals(List.of("notes.jar"), copy.content().files());
        }
    }
}
