package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.NodeChange;
import dev.hypha.cluster.Operator;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node of the current version is cordoned in a cluster that is being upgraded. Members of released versions send
/// it no new calls.
@Timeout(300)
@Tag("process")
class CordonedNodeTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void aReleasedStateKeepsAwayFromACordonedNode(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today", "then", ClassPath.all());
        try (ChildJvm old = released.node(1);
                ChildJvm fresh = today.nodeBeside(old, 1);
                ChildJvm watching = released.run("shop.Chosen", List.of(old.endpoint(), "today-1"));
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster("shop")
                        .client()
                        .peers(fresh.endpoint())
                        .start()) {
            watching.await("today-1 may run it");
            // Both JVMs generate the code for these types first, which takes seconds on a busy machine.
            Operator operator = client.operator().waiting(Duration.ofMinutes(2));
            Outcome<NodeFacts> cordoned = operator.change(new NodeId("today-1"), NodeChange.cordon());
            assertInstanceOf(Outcome.Success.class, cordoned, cordoned::toString);
            watching.await("today-1 has the taint hypha.dev/cordoned:NoSchedule");
            Outcome<NodeFacts> other = operator.change(new NodeId("released-1"), NodeChange.cordon());
            if (state.isFirst()) {
                assertTrue(other.toString().contains("HYP-CALL-008"), other::toString);
            } else {
                assertInstanceOf(Outcome.Success.class, other, other::toString);
            }
        }
    }
}
