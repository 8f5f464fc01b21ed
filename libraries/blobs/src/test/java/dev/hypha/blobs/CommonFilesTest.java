package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// The contract holds if the folders of all tests are common ones.
class CommonFilesTest extends FilesContract {
    private static final TestCluster CLUSTER = TestCluster.start(
            2,
            ClusterTransport.TCP,
            1,
            (_, node) -> node.commonFolders(List.of(Path.of(System.getProperty("java.io.tmpdir")))));

    @Override
    DistributedRuntime runtime() {
        return CLUSTER.client();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void theFunctionGetsTheFileItself() throws Exception {
        DataFile input = text("in/x.bam", "tea");

        assertEquals(
                input.toString(), runtime().spawn(StudioCalls.pathOf(input)).join());
    }
}
