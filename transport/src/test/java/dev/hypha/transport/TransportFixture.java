package dev.hypha.transport;

import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.transport.TransportException.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/// Two transports, with a peer on each side, for the tests of transports. A subclass defines where to listen.
///
/// The contract of transports has several parts, and the test of a transport must inherit all of them. As a class can
/// extend only one, each part extends the previous one: [HandshakeContract], [FrameContract], [CreditContract] and
/// [TransportContract].
@Timeout(120)
abstract class TransportFixture {
    final TestPeer server = new TestPeer("server");
    final TestPeer client = new TestPeer("client");
    final List<Transport> opened = new ArrayList<>();
    private final Map<String, Transport> diallers = new HashMap<>();
    Transport serving;
    Transport dialling;

    abstract Endpoint endpoint();

    TransportOptions.Builder options() {
        return TransportOptions.builder().closeTimeout(Duration.ofSeconds(2));
    }

    @BeforeEach
    void openTransports() {
        serving = open(options());
        dialling = diallingAs(client);
    }

    /// The transport of the side that listens.
    Transport open(TransportOptions.Builder options) {
        return open(options, security(server));
    }

    Transport open(TransportOptions.Builder options, SecurityProvider security) {
        Transport transport = Transports.open(options.build(), security);
        opened.add(transport);
        return transport;
    }

    /// The security provider of a node.
    SecurityProvider security(TestPeer peer) {
        return PlaintextSecurity.loopbackOnly();
    }

    /// The code with which a node of another cluster is refused.
    Code wrongCluster() {
        return Code.WRONG_CLUSTER;
    }

    private Transport diallingAs(TestPeer peer) {
        return diallers.computeIfAbsent(
                peer.self.cluster() + "/" + peer.self.node(), _ -> open(options(), security(peer)));
    }

    void dialWith(TransportOptions.Builder options) {
        dialling.close();
        dialling = open(options, security(client));
        diallers.put(client.self.cluster() + "/" + client.self.node(), dialling);
    }

    @AfterEach
    void closeTransports() {
        opened.reversed().forEach(Transport::close);
    }

    Endpoint listen() {
        return serving.listen(endpoint(), server.self, TestPeer.NO_VALUES, server)
                .endpoint();
    }

    Connection connect() throws Exception {
        return connect(client, listen());
    }

    Connection connect(TestPeer peer, Endpoint endpoint) throws InterruptedException {
        return diallingAs(peer).connect(endpoint, peer.self, TestPeer.NO_VALUES, peer);
    }

    static byte[] bytes(int length, long seed) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
