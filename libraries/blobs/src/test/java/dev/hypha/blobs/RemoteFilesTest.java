package dev.hypha.blobs;

import dev.hypha.DistributedRuntime;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;

class RemoteFilesTest extends CopiedFilesContract {
    private static final TestCluster CLUSTER = TestCluster.start(2, ClusterTransport.TCP, 1, new ClusterSetup.None());

    @Override
    DistributedRuntime runtime() {
        return CLUSTER.client();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }
}
