package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.TcpRelay;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A call that is not written yet belongs to no worker.
@Timeout(120)
class SlowLinkTest {
    private static final int CALLS = 12;
    private static final int BYTES = 4_000_000;

    /// The buffers of loopback take up to two, and two more may have begun.
    private static final int STUCK_MAX = 5;

    @DistributedFunction
    static String ofBytes(byte[] input) {
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static String ofText(String input) {
        return TaskContext.current().node().name();
    }

    /// The size of a text is not known before it is written.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callsLeaveALinkThatDoesNotTakeThem(boolean asText) throws Exception {
        CompletableFuture<Boolean> flows = new CompletableFuture<>();
        try (RelayedNodes nodes = new RelayedNodes()) {
            RelayedNodes.Worker slow = nodes.add("slow", CALLS, new TcpRelay.Filter() {
                @Override
                public boolean toServer(String bytes, Socket client) {
                    return bytes.length() < 10_000 || flows.join();
                }
            });
            Call<String> call =
                    asText ? SlowLinkTestCalls.ofText("x".repeat(BYTES)) : SlowLinkTestCalls.ofBytes(new byte[BYTES]);
            List<JoinHandle<String>> calls =
                    Stream.generate(() -> nodes.client.spawn(call)).limit(CALLS).toList();
            JoinHandle<String> pinned =
                    nodes.client.spawn(call.on(Placement.onNode(slow.node().id())));
            nodes.add("quick", CALLS);
            Await.until(
                    "the unwritten calls end",
                    () -> calls.stream().filter(each -> !each.isDone()).count() <= STUCK_MAX);
            assertEquals(0, nodes.resumptions(slow));
            flows.complete(true);
            assertEquals("slow", calls.getFirst().join());
            assertEquals("slow", pinned.join());
            assertTrue(nodes.client.gossip().hasMovedBulkWithin(slow.node().id(), Duration.ofDays(1)));
        } finally {
            flows.complete(true);
        }
    }
}
