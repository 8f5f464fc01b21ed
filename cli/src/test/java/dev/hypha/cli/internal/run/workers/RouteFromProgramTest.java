package dev.hypha.cli.internal.run.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteFromProgramTest {
    private final List<Endpoint.Tcp> dialled = new ArrayList<>();

    @Test
    void aStrangerAtTheWorkersAddressIsTriedOnlyOnce() throws IOException {
        try (ServerSocket stranger = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                TunnelEntrance tunnel = new TunnelEntrance()) {
            Endpoint.Tcp direct = new Endpoint.Tcp("127.0.0.1", stranger.getLocalPort());
            RouteFromProgram route = new RouteFromProgram(direct, Duration.ofSeconds(10), tunnel);

            dial(route);
            dial(route);

            assertEquals(List.of(direct, tunnel.endpoint(), tunnel.endpoint()), dialled);
        }
    }

    @Test
    void aFirewallThatRefusesIsNoProofOfTheWorkersEnd() throws IOException {
        try (Socket refusing = new Socket();
                TunnelEntrance tunnel = new TunnelEntrance()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            RouteFromProgram route = new RouteFromProgram(
                    new Endpoint.Tcp("127.0.0.1", refusing.getLocalPort()), Duration.ofSeconds(10), tunnel);

            dial(route);

            assertEquals(List.of(tunnel.endpoint()), dialled);
            assertFalse(route.isRefused());
        }
    }

    private void dial(RouteFromProgram route) {
        assertThrows(
                TransportException.class,
                () -> route.connect(endpoint -> {
                    dialled.add(endpoint);
                    throw new TransportException(
                            TransportException.Code.NOT_HYPHA, endpoint.toString(), "no node", null);
                }));
    }
}
