package dev.hypha.testkit.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(240)
class QuorumMembersTest {
    @Test
    void onlyTheLossOfAMemberFences() {
        try (TestCluster cluster =
                TestCluster.start(4, ClusterTransport.TCP, 1, (_, node) -> node.quorumMembers("node-1"))) {
            List<String> added = List.of("node-3", "node-4");
            added.forEach(each -> cluster.awaitMember("node-2", each, ClusterNode.State.ACTIVE));
            cluster.runtime("node-3").labels(Map.of("model", "v2"));
            Await.until(() -> cluster.runtime("node-2").view().nodes().stream()
                    .anyMatch(it -> it.facts().labels().containsKey("model")));
            added.forEach(cluster::kill);
            cluster.kill("node-1");
            cluster.awaitMember("node-2", "node-2", ClusterNode.State.FENCED);
            added.forEach(each -> cluster.awaitMember("node-2", each, ClusterNode.State.DEAD));

            cluster.restart("node-1");
            cluster.awaitMember("node-2", "node-2", ClusterNode.State.ACTIVE); // two of four
        }
    }
}
