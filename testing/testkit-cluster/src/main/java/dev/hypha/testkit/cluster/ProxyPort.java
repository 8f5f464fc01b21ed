package dev.hypha.testkit.cluster;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The listening socket of a [Proxy]. It can refuse connections for a while, as the host of a dead process does.
/// Thread-safe.
final class ProxyPort implements AutoCloseable {
    private final String name;
    private final Endpoint endpoint;
    private final Consumer<SocketChannel> accepted;

    /// Both ends of an idle connection, which keeps the system from giving the port away while nothing listens.
    private final List<SocketChannel> reservation;

    private ServerSocketChannel server;
    private @Nullable Thread accepting;
    private boolean isClosed;

    /// Binds the port. Connections wait until [#accept].
    ProxyPort(String name, Endpoint wanted, Consumer<SocketChannel> accepted) throws IOException {
        this.name = name;
        this.accepted = accepted;
        this.server = Sockets.listen(wanted);
        if (server.getLocalAddress() instanceof InetSocketAddress bound) {
            this.endpoint = new Endpoint.Tcp("127.0.0.1", bound.getPort());
            this.reservation = reserve(server, bound);
        } else {
            this.endpoint = wanted;
            this.reservation = List.of();
        }
    }

    /// Nodes create proxies while they dial. Their interruption must not close the new sockets.
    private static List<SocketChannel> reserve(ServerSocketChannel server, InetSocketAddress bound) throws IOException {
        SocketChannel near = SocketChannel.open();
        near.configureBlocking(false);
        server.configureBlocking(false);
        var _ = near.connect(bound);
        SocketChannel far = server.accept();
        while (far == null) {
            var _ = near.finishConnect(); // throws if it has failed
            Thread.onSpinWait();
            far = server.accept();
        }
        server.configureBlocking(true);
        return List.of(near, far);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /// Accepts connections from now on.
    synchronized void accept() {
        if (!isClosed && accepting == null) {
            ServerSocketChannel open = server.isOpen() ? server : listenAgain();
            server = open;
            accepting = Thread.ofPlatform().daemon().name(name).start(() -> acceptAll(open));
        }
    }

    private ServerSocketChannel listenAgain() {
        try {
            if (endpoint instanceof Endpoint.Unix(var path)) {
                Files.deleteIfExists(path);
            }
            return Sockets.listen(endpoint);
        } catch (IOException e) {
            throw new UncheckedIOException("a proxy cannot listen at " + endpoint + " again", e);
        }
    }

    private void acceptAll(ServerSocketChannel open) {
        try {
            while (open.isOpen()) {
                SocketChannel near = open.accept();
                Sockets.tune(near);
                accepted.accept(near);
            }
        } catch (IOException e) {
            // closed
        }
    }

    /// Refuses connections until [#accept].
    ///
    /// @param condition checked under the lock, so that a concurrent [#accept] is not undone
    synchronized void refuseIf(BooleanSupplier condition) throws InterruptedException {
        Thread thread = accepting;
        if (thread != null && condition.getAsBoolean()) {
            Sockets.close(server);
            accepting = null;
            thread.join(); // the socket listens until this thread has left it
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Sockets.close(server);
        reservation.forEach(Sockets::reset);
    }
}
