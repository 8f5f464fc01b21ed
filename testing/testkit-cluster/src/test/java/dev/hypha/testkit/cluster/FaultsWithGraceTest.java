package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.ConnectionInfo;
import dev.hypha.core.Node;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.Probe;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a reconnect grace changes about each fault.
@Timeout(120)
class FaultsWithGraceTest {
    /// Longer than the timeout, so that a test fails if a node waits for its end.
    private static final Duration GRACE = Duration.ofHours(1);

    private final Probe probe = Probe.create();

    private static TestCluster start(Duration grace, ClusterTransport transport) {
        return TestCluster.start(1, transport, 1, (_, node) -> node.reconnectGrace(grace));
    }

    private JoinHandle<String> running(TestCluster cluster) throws InterruptedException {
        JoinHandle<String> call = cluster.client().spawn(WorkCalls.holds(probe.name()));
        probe.await("started", 1);
        return call;
    }

    private static void awaitConnection(ClusterRuntime client, Predicate<ConnectionInfo> condition) {
        Node node = (Node) NodeBridge.of(client).runtime();
        Await.value(node.inspection()::connections, all -> all.stream().anyMatch(condition));
    }

    @ParameterizedTest
    @CsvSource({"PT0S, 2", "PT1H, 1"})
    void resetRepeatsACallOnlyWithoutAGrace(Duration grace, int runs) throws InterruptedException {
        try (TestCluster cluster = start(grace, ClusterTransport.TCP)) {
            JoinHandle<String> call =
                    cluster.client().spawn(WorkCalls.holdsAgain(probe.name()).retrying(RetryPolicy.upTo(5)));
            probe.await("started", 1);
            cluster.faults().reset("client", "node-1");
            awaitConnection(cluster.client(), it -> it.resumptions() > 0 || probe.count("started") > 1);
            probe.open();
            assertEquals("node-1", call.join());
            assertEquals(runs, probe.count("started"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT1H"})
    void shortDelayShowsInTheRoundTripAndRepeatsNothing(Duration grace) throws InterruptedException {
        try (TestCluster cluster = start(grace, ClusterTransport.TCP)) {
            Duration delay = Duration.ofMillis(20);
            cluster.faults().delay("client", "node-1", delay);
            awaitConnection(
                    cluster.client(), it -> it.roundTrip().orElse(Duration.ZERO).compareTo(delay) >= 0);
            JoinHandle<String> call = running(cluster);
            probe.open();
            assertEquals("node-1", call.join());
            assertEquals(1, probe.count("started"));
        }
    }

    @Test
    void longDelayLosesACallWithoutAGrace() throws InterruptedException {
        try (TestCluster cluster = start(Duration.ZERO, ClusterTransport.TCP)) {
            JoinHandle<String> call = running(cluster);
            cluster.faults().delay("node-1", "client", Duration.ofHours(1));
            assertLost(call);
            assertEquals(1, probe.count("started"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition", "pause", "delay"})
    void aCallOutlastsSilence(String fault) throws InterruptedException {
        try (TestCluster cluster = start(GRACE, ClusterTransport.TCP)) {
            JoinHandle<String> call = running(cluster);
            switch (fault) {
                case "partition" -> cluster.faults().isolate("node-1");
                case "pause" -> cluster.faults().pause("node-1");
                default -> cluster.faults().delay("node-1", "client", Duration.ofHours(1));
            }
            probe.open();
            awaitConnection(cluster.client(), ConnectionInfo::interrupted);
            assertWaits(call);
            cluster.faults().heal();
            assertEquals("node-1", call.join());
            assertEquals(1, probe.count("started"));
        }
    }

    private static void assertLost(JoinHandle<String> call) throws InterruptedException {
        assertEquals(
                new Failure.Lost(new NodeId("node-1")),
                assertInstanceOf(Outcome.Failed.class, call.outcome()).failure());
    }

    /// Gives the caller time to resume or to give up, if it could.
    private static void assertWaits(JoinHandle<String> call) {
        assertThrows(
                TimeoutException.class,
                () -> call.asStage().toCompletableFuture().get(1, TimeUnit.SECONDS));
    }

    @ParameterizedTest
    @EnumSource
    void killEndsTheWaitAndRestartBringsTheNodeBack(ClusterTransport transport) throws InterruptedException {
        try (TestCluster cluster = start(GRACE, transport)) {
            JoinHandle<String> call = running(cluster);
            cluster.faults().kill("node-1");
            assertLost(call);
            cluster.faults().restart("node-1");
            cluster.awaitConnected();
            assertEquals("node-1", cluster.client().spawn(WorkCalls.where()).join());
            assertEquals(1, probe.count("started"));
        }
    }

    @Test
    void aPartitionHidesAKillUntilItHeals() throws InterruptedException {
        try (TestCluster cluster = start(GRACE, ClusterTransport.TCP)) {
            JoinHandle<String> call = running(cluster);
            cluster.faults().isolate("node-1");
            cluster.faults().kill("node-1");
            assertWaits(call);
            cluster.faults().heal();
            assertLost(call);
        }
    }

    @Test
    @Tag("process")
    void theClientOfProcessesTakesTheirGrace() {
        try (ProcessCluster cluster = new ProcessCluster(1, 1, _ -> Map.of("HYPHA_RECONNECT_GRACE", "1h"))) {
            cluster.awaitConnected();
            cluster.faults().reset("client", "node-1");
            awaitConnection(cluster.client(), it -> it.resumptions() > 0);
            cluster.faults().kill("node-1");
            Node client = (Node) NodeBridge.of(cluster.client()).runtime();
            Await.value(client.inspection()::connections, List::isEmpty);
        }
    }
}
