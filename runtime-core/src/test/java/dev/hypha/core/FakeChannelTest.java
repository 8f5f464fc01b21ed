package dev.hypha.core;

import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Transport;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;

/// Over a connection that counts: everything that was kept must be given back.
final class FakeChannelTest extends ChannelContract {
    private final FakeTransport.Network network = new FakeTransport.Network();

    @Override
    Transport transport() {
        return new FakeTransport(network);
    }

    @Override
    Optional<Endpoint> endpoint() {
        return Optional.of(Endpoint.parse("memory:fake"));
    }

    @AfterEach
    void nothingIsKept() throws InterruptedException {
        sending.endNow();
        receiving.endNow();
        Await.until(() -> network.openBodies.get() == 0);
        Await.until(() -> network.kept.get() == 0);
        Await.until(() -> network.unconsumed.get() == 0);
    }
}
