package dev.hypha.testkit.cluster;

import dev.hypha.ClusterNode;
import java.util.List;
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
            added.forEach(cluster::kill);
            cluster.kill("node-1");
            cluster.awaitMember("node-2", "node-2", ClusterNode.State.FENCED);
            added.forEach(each -> cluster.awaitMember("node-2", each, ClusterNode.State.DEAD));

            cluster.restart("node-1");
            cluster.awaitMember("node-2", "node-2", ClusterNode.State.ACTIVE); // two of four
        }
    }
}
