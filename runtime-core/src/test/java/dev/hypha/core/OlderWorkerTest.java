package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls with a time limit beside a worker that knows none.
@Timeout(120)
class OlderWorkerTest {
    private final FakeTransport.Network network = new FakeTransport.Network();

    @Test
    void aCallWithATimeLimitRunsElsewhereOrSaysWhyNot() throws InterruptedException {
        network.features = Features.ALL & ~Features.TIME_LIMITS;
        try (Node older = TestNodes.node("older", new FakeTransport(network), NodeOptions.DEFAULT);
                Node newer = TestNodes.node("newer", new FakeTransport(network), NodeOptions.DEFAULT)) {
            newer.peers().add(older.listen(Endpoint.parse("memory:older")));
            assertTrue(newer.peers().awaitConnected(ChannelFixture.WAIT));
            Call<String> call = TestFunctionsCalls.whereAmI().timeLimit(Duration.ofMinutes(1));
            for (int i = 0; i < 20; i++) {
                assertEquals(
                        "newer", newer.spawn(call.idempotencyKey("key " + i)).join());
            }
            JoinHandle<String> pinned = newer.spawn(call.on(Placement.onNode(older.id())));
            assertHas(assertThrows(CallFailedException.class, pinned::join).getMessage(), "cannot enforce a timeLimit");
        }
    }
}
