package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import java.lang.ref.WeakReference;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A call that has waited for a worker is not kept until its timeout, which is a week under a scheduler.
@Timeout(120)
class OutageMemoryTest {
    private final FakeTransport.Network network = new FakeTransport.Network();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingKeepsACallThatHasEnded(boolean isCancelled) throws InterruptedException {
        Endpoint endpoint = new Endpoint.Memory("late");
        NodeOptions patient = NodeOptions.DEFAULT.withPlacementTimeout(Duration.ofDays(7));
        try (Node client = TestNodes.node(TestNodes.CLIENT, new FakeTransport(network), patient);
                Node worker = TestNodes.node("late", new FakeTransport(network), NodeOptions.DEFAULT)) {
            client.peers().add(endpoint);
            JoinHandle<Integer> call = client.spawn(TestFunctionsCalls.add(1, 2));
            assertEquals(1, client.parts().dispatcher().pending().all().size());
            if (isCancelled) {
                call.cancel();
            } else {
                var _ = worker.listen(endpoint);
                assertEquals(3, call.join());
            }
            WeakReference<?> ended = new WeakReference<>(call);
            call = null;

            Await.until(() -> {
                System.gc();
                return ended.get() == null;
            });
        }
    }
}
