package dev.hypha.observability.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// A rollout can wait until a member of Raft has caught up, while the node already takes calls.
class StartingMemberTest {
    @Test
    void onlyTheProbeThatAsksForCoordinationWaitsForIt() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (ClusterRuntime node = ClusterRuntime.builder()
                .listen("tcp://127.0.0.1:0")
                .observation(Map.of("otel", "off"))
                .listener(listener)
                .start()) {
            URI uri = listener.uri().orElseThrow();
            assertEquals(200, Scrape.get(uri, "/ready?coordination").statusCode(), "it is no member");

            AtomicLong starting = new AtomicLong(1);
            NodeBridge.of(node).metrics().provide("hypha.coordination.starting", starting::get);
            assertEquals(503, Scrape.get(uri, "/ready?coordination").statusCode());
            assertEquals(200, Scrape.get(uri, "/ready").statusCode());

            starting.set(0);
            assertEquals(200, Scrape.get(uri, "/ready?coordination").statusCode());
        }
    }
}
