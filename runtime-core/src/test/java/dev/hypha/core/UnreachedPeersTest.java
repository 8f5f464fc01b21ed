package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.support.Quiet;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A node reports which program is at an endpoint if it is not a node, and detects when waiting is useless.
@Timeout(120)
class UnreachedPeersTest {
    private ServerSocket port;
    private Node node;

    @BeforeEach
    void start() throws IOException {
        port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        node = TestNodes.node(
                "caller",
                Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()),
                NodeOptions.DEFAULT);
        node.peers().add(Endpoint.parse("tcp://127.0.0.1:" + port.getLocalPort()));
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
        port.close();
    }

    @Test
    void aPortThatSaysNothingIsDescribedWhileItIsWaitedFor() throws InterruptedException {
        assertTrue(
                Quiet.await(
                        Duration.ofSeconds(60),
                        () -> node.peers().disconnected().stream()
                                .anyMatch(each -> each.contains("takes connections there, and has said nothing for "))),
                () -> node.peers().disconnected().toString());
    }

    @Test
    void nobodyWaitsForAPortOfAnotherProgram() throws Exception {
        Thread.startVirtualThread(() -> {
            try (Socket accepted = port.accept()) {
                accepted.getOutputStream()
                        .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                accepted.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        assertFalse(node.peers().awaitAnyConnectedOrAllRefused(Duration.ofHours(1)));
        assertTrue(node.peers().disconnected().toString().contains("HTTP server"));
    }
}
