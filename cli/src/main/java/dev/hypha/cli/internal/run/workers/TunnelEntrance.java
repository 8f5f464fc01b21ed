package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.keeper.CarrierSession;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/// A port of loopback that leads to one worker through its present carrier. While there is none, connections wait: the
/// transport takes a refusal for the end of the worker. Thread safe.
final class TunnelEntrance implements AutoCloseable {
    /// Calls that the transport has handed over can no longer move to a worker with a better link.
    private static final int BUFFER_BYTES = 128 * 1024;

    private final ServerSocket server = new ServerSocket();
    private Optional<CarrierSession> carrier = Optional.empty();

    TunnelEntrance() throws IOException {
        server.setReceiveBufferSize(BUFFER_BYTES);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    Endpoint.Tcp endpoint() {
        return new Endpoint.Tcp(server.getInetAddress().getHostAddress(), server.getLocalPort());
    }

    /// @param worker as its keeper reaches it
    void leadTo(Endpoint.Tcp worker) {
        Thread.ofVirtual().name("hypha-run-tunnel").start(() -> {
            try {
                while (true) {
                    forward(server.accept(), worker);
                }
            } catch (IOException | InterruptedException e) {
                // The worker has ended.
            }
        });
    }

    private synchronized void forward(Socket socket, Endpoint.Tcp worker) throws IOException, InterruptedException {
        while (carrier.isEmpty() && !server.isClosed()) {
            wait();
        }
        if (carrier.isPresent()) {
            carrier.get().forward(socket, worker);
        } else {
            socket.close();
        }
    }

    synchronized void use(Optional<CarrierSession> next) {
        carrier = next;
        notifyAll();
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            // It takes no connections either way.
        }
        use(Optional.empty());
    }
}
