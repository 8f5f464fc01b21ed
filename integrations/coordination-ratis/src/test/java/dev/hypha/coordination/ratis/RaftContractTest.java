package dev.hypha.coordination.ratis;

import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.coordination.CoordinationContract;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class RaftContractTest extends CoordinationContract {
    private static JvmCluster cluster;
    private static Coordination client;

    @BeforeAll
    static void start(@TempDir Path folder) {
        cluster = new JvmCluster(folder, new ClusterSetup.None());
        Stream.of("a", "b", "c").forEach(name -> cluster.start(name, "groups", "3"));
        client = cluster.client("client");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    protected Coordination here() {
        return Coordination.of(cluster.nodes.get("a"));
    }

    @Override
    protected Coordination there() {
        return client;
    }
}
