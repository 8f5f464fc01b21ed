package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Nodes of a released version and of the current one form one cluster, as during an upgrade node by node. The tests of
/// one release share its nodes.
@Timeout(300)
@Tag("process")
@ParameterizedClass
@MethodSource("states")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MixedClusterTest {
    // `released-1`, `today-1` and `released-2`, each of which has joined through the one before it.
    private static ChildJvm first;
    private static ChildJvm second;
    private static EmbeddedNode third;

    private final ReleasedState state;
    private final Program released;
    private final Program today;

    /// The version of the program that uses what only today's Hypha has.
    private final Program changed;

    MixedClusterTest(ReleasedState state) throws IOException {
        this.state = state;
        released = Program.build("released", "then", state.classPath());
        today = Program.build("today", "then", ClassPath.forPrograms());
        changed = Program.build("today", "now", ClassPath.forPrograms());
    }

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @BeforeEach
    @Timeout(300)
    void startNodesUnlessTheyRun() throws Exception {
        if (third == null) {
            stopNodes();
            first = released.node(1);
            second = today.nodeBeside(first, 1);
            third = released.embeddedNode(2, second.endpoint());
            second.await("released-2 has joined");
            third.awaitNode("today-1");
        }
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stopNodes() {
        try (ChildJvm _ = first;
                ChildJvm _ = second;
                EmbeddedNode _ = third) {
            first = null;
            second = null;
            third = null;
        }
    }

    @Test
    void nodesOfBothStatesCallEachOther() throws Exception {
        try (Client former = released.client("shop.Main", second, "echo", "3");
                Client current = today.client("shop.Main", third, "echo", "3")) {
            assertEquals("300 calls were right", former.await("calls were right"));
            assertEquals("300 calls were right", current.await("calls were right"));
        }
    }

    /// Some nodes send all data of a failure, and others only its fields.
    @Test
    void releasedNodesAreRetriedByWhatTheyTell() throws Exception {
        try (Client current = changed.client("shop.Retrying", second, "released-1", "today-1");
                Client former = released.client("shop.Failing", first, "today-1")) {
            String tries = state.isFirst() ? "3 times" : "once";
            assertEquals(
                    "released-1: class once, superclass " + tries + ", given up " + tries,
                    current.await("released-1: class"));
            assertEquals("today-1: class once, superclass once, given up once", current.await("today-1: class"));
            String ended = former.await("ended with");
            String frame = state.isFirst() ? "[attempt 3]" : "";
            assertTrue(ended.startsWith("ended with java.io.FileNotFoundException: orders.csv in " + frame), ended);
        }
    }

    /// Members of released versions send no new calls to a cordoned node. This test spoils the nodes for others, and
    /// comes last only so that no new ones are needed.
    @Test
    @Order(Integer.MAX_VALUE)
    void aReleasedStateKeepsAwayFromACordonedNode() throws Exception {
        try (Client watching = released.client("shop.Chosen", first, "today-1");
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster("shop")
                        .client()
                        .peers(second.endpoint())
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
        } finally {
            stopNodes();
        }
    }
}
