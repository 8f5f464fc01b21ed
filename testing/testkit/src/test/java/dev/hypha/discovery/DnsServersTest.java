package dev.hypha.discovery;

import dev.hypha.NodeId;
import dev.hypha.discovery.Discovery.Self;
import dev.hypha.testkit.RecordingListener;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Of several name servers one that works is enough, whichever it is.
@Timeout(120)
@Tag("process")
class DnsServersTest {
    @TempDir
    private Path directory;

    /// All questions of a round are answered: those for SRV, A and AAAA records.
    private static void assertFound(InetSocketAddress... servers) throws Exception {
        RecordingListener listener = new RecordingListener();
        try (Discovery discovery = DnsDiscovery.srv("_hypha._tcp.example")
                .resolvers(List.of(servers))
                .timeToLive(Duration.ofMillis(20), Duration.ofMillis(200))
                .timeout(Duration.ofSeconds(1))
                .build()) {
            discovery.start(new Self("blue", new NodeId("me"), List.of()), listener);
            listener.awaitEndpoints("tcp://127.0.0.9:7101");
        }
    }

    private Dnsmasq server(String name) throws Exception {
        return new Dnsmasq(Files.createDirectory(directory.resolve(name)));
    }

    private static void serve(Dnsmasq server) throws Exception {
        server.start(List.of(
                "local=/example/", "srv-host=_hypha._tcp.example,a.example,7101", "host-record=a.example,127.0.0.9"));
    }

    @Test
    void aServerThatSaysNothingIsPassedOver() throws Exception {
        try (Dnsmasq server = server("good");
                DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            serve(server);
            InetSocketAddress dead = new InetSocketAddress(InetAddress.getLoopbackAddress(), silent.getLocalPort());
            assertFound(dead, server.address());
            assertFound(server.address(), dead);
        }
    }

    /// A dnsmasq without servers above it refuses to speak of names that are not its own.
    @Test
    void aServerThatRefusesIsPassedOver() throws Exception {
        try (Dnsmasq server = server("good");
                Dnsmasq refusing = server("refusing")) {
            serve(server);
            refusing.start(List.of());
            assertFound(refusing.address(), server.address());
        }
    }
}
