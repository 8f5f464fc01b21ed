package dev.hypha.core;

import static dev.hypha.testkit.TenantPropagator.TENANT;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.JoinHandle;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A release would run a call without the value of its propagator.
@Timeout(120)
class PropagatedValuesTest {
    @Test
    void aCallWithOneIsNotSentToARelease() throws InterruptedException {
        FakeTransport.Network network = new FakeTransport.Network();
        network.features = Features.ALL & ~Features.PROPAGATED;
        try (Node worker = TestNodes.propagating("worker", new FakeTransport(network));
                Node client = TestNodes.propagating(TestNodes.CLIENT, new FakeTransport(network))) {
            client.peers().add(worker.listen(new Endpoint.Memory("worker")));
            assertTrue(client.peers().awaitConnected(ChannelFixture.WAIT));
            Call<Integer> call = TestFunctionsCalls.add(2, 3);

            JoinHandle<Integer> ofTenant = ScopedValue.where(TENANT, "acme").call(() -> client.spawn(call));

            assertHas(assertThrows(CallFailedException.class, ofTenant::join), "older release", "context propagator");
            assertEquals(5, client.spawn(call).join());
        }
    }
}
