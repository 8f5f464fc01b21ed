package dev.hypha.spring.test;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.testkit.cluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// Gives each test a whole cluster, although Spring shares one context among tests.
final class ClusterRepair implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        TestCluster cluster = SpringExtension.getApplicationContext(context).getBean(TestCluster.class);
        cluster.faults().heal();
        List<String> alive = cluster.runtimes().stream()
                .map(DistributedRuntime::self)
                .filter(node -> node.state() == NodeInfo.State.ACTIVE)
                .map(node -> node.id().name())
                .toList();
        cluster.workers().stream().filter(name -> !alive.contains(name)).forEach(cluster.faults()::restart);
        cluster.awaitConnected();
    }
}
