package dev.hypha.testkit.cluster;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeLabels;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.Await;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncarnationsTest {
    private static final NodeId SERVER = new NodeId("node-1");

    @DistributedFunction
    static String where() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static String ask(NodeIncarnation server) throws InterruptedException {
        return TaskContext.current().runtime().spawn(on(server)).join();
    }

    private static Call<String> on(NodeIncarnation server) {
        return IncarnationsTestCalls.where().on(Placement.onIncarnation(server));
    }

    @Test
    void aCallThatNamesAnIncarnationFailsAfterItsRestartAndOneThatNamesTheNodeGoesOn() throws Exception {
        try (TestCluster cluster = TestCluster.start(2, ClusterTransport.TCP, 1, new ClusterSetup.None())) {
            DistributedRuntime client = cluster.client();
            NodeIncarnation first = client.incarnationOf(SERVER).orElseThrow();
            assertEquals(Optional.of(first), cluster.runtime("node-1").incarnationOf(SERVER));
            for (JoinHandle<String> each : client.spawnEverywhere(IncarnationsTestCalls.ask(first))) {
                assertEquals("node-1", each.join());
            }

            cluster.kill("node-1");
            cluster.restart("node-1");
            Await.value(() -> client.incarnationOf(SERVER), now -> now.isPresent() && !now.equals(Optional.of(first)));

            assertHas(assertThrows(CallFailedException.class, client.spawn(on(first))::join), "node-1: has restarted");
            assertEquals(
                    "node-1",
                    client.spawn(IncarnationsTestCalls.where().on(Placement.onNode(SERVER)))
                            .join());
            assertEquals(Optional.empty(), client.incarnationOf(new NodeId("nobody")));
            assertFalse(client.nodes().toString().contains(NodeLabels.INCARNATION));
        }
    }
}
