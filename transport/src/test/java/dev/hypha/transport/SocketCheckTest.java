package dev.hypha.transport;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SecurityProvider.SocketCheck;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.transport.TransportException.Code;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class SocketCheckTest {
    private static final SocketCheck ADMITS = (_, _) -> {};
    private static final SocketCheck REFUSES = (_, _) -> {
        throw new SecurityRefusal("HYP-SEC-039", "a stranger");
    };

    private final TestPeer server = new TestPeer("server");
    private final TestPeer client = new TestPeer("client");

    private record Checking(SocketCheck check) implements SecurityProvider {
        @Override
        public void checkListen(InetAddress address) {}

        @Override
        public void checkConnect(InetAddress address) {}

        @Override
        public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
            return Identity.LOCAL;
        }

        @Override
        public Optional<SocketCheck> socketCheck() {
            return Optional.of(check);
        }
    }

    private Hello connect(TransportOptions.Io io, SocketCheck listening, SocketCheck dialling)
            throws InterruptedException {
        TransportOptions options = TransportOptions.builder().io(io).build();
        try (Transport accepts = Transports.open(options, new Checking(listening));
                Transport dials = Transports.open(options, new Checking(dialling))) {
            Endpoint endpoint = accepts.listen(
                            new Endpoint.Tcp("127.0.0.1", 0), server.self, TestPeer.NO_VALUES, server)
                    .endpoint();
            return dials.connect(endpoint, client.self, TestPeer.NO_VALUES, client)
                    .peer()
                    .hello();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BEST", "NIO"})
    void theHandshakeWaitsForChecksThatBlock(TransportOptions.Io io) throws InterruptedException {
        CountDownLatch both = new CountDownLatch(2);
        SocketCheck waits = (_, _) -> {
            both.countDown();
            both.await();
        };
        assertEquals(server.self, connect(io, waits, waits));
    }

    @ParameterizedTest
    @EnumSource(names = {"BEST", "NIO"})
    void aRefusedPeerLearnsWhy(TransportOptions.Io io) {
        TransportException refused = assertThrows(TransportException.class, () -> connect(io, REFUSES, ADMITS));
        assertEquals(Code.NOT_AUTHENTICATED, refused.code());
        assertHas(refused.getMessage(), "HYP-SEC-039 a stranger");
        assertFalse(server.connection.isDone());
    }

    @ParameterizedTest
    @EnumSource(names = {"BEST", "NIO"})
    void theSideThatDialsChecksToo(TransportOptions.Io io) {
        TransportException refused = assertThrows(TransportException.class, () -> connect(io, ADMITS, REFUSES));
        assertHas(refused.getMessage(), "HYP-SEC-039 a stranger");
        assertFalse(client.connection.isDone());
    }
}
