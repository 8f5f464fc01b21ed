package dev.hypha.distribution;

import dev.hypha.testkit.internal.PortClaims;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/// Leads a port of 127.0.0.1 to the same port of 127.0.0.2, as NAT does, so that a test can break a worker's calls.
final class ForwardedPort implements AutoCloseable {
    /// Lets the worker of an [SshServer] listen at the inner address.
    static final String LOGIN = "export SSH_CONNECTION='127.0.0.1 1 127.0.0.2 22'";

    final int port = PortClaims.next();
    private final ServerSocket listener;
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();

    ForwardedPort() throws IOException {
        listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(new FutureTask<>(() -> {
            while (true) {
                Socket outer = listener.accept();
                accepted.add(outer);
                Thread.startVirtualThread(new FutureTask<>(() -> forward(outer)));
            }
        }));
    }

    private long forward(Socket outer) throws IOException {
        try (outer;
                Socket inner = new Socket(InetAddress.ofLiteral("127.0.0.2"), port)) {
            Thread.startVirtualThread(new FutureTask<>(() -> copy(outer, inner)));
            return copy(inner, outer);
        }
    }

    private static long copy(Socket from, Socket to) throws IOException {
        try (to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    void reset() throws IOException {
        for (Socket each : List.copyOf(accepted)) {
            each.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        reset();
    }
}
