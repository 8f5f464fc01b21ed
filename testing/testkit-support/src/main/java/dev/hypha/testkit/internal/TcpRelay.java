package dev.hypha.testkit.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Passes connections on to a port of loopback, and breaks them as a test wishes. Thread safe.
public final class TcpRelay implements Closeable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
    private volatile int target;
    private volatile boolean isCut;
    private volatile LongSupplier budgets = () -> Long.MAX_VALUE;
    private final AtomicLong relayed = new AtomicLong();

    /// Sees the bytes of one connection, as ISO 8859-1, before they are passed on. It may close the client's socket.
    public interface Filter {
        /// Returns whether the server gets the bytes.
        default boolean toServer(String bytes, Socket client) throws IOException {
            return true;
        }

        /// Returns whether the client gets the bytes.
        default boolean toClient(String bytes, Socket client) throws IOException {
            return true;
        }
    }

    private interface Check {
        boolean passes(String bytes, Socket client) throws IOException;
    }

    /// Starts a relay that changes nothing.
    public TcpRelay(int target) throws IOException {
        this(target, () -> new Filter() {});
    }

    /// Starts a relay with a new filter for each connection.
    public TcpRelay(int target, Supplier<Filter> filters) throws IOException {
        this.target = target;
        listener = new ServerSocket(PortClaims.next(), 50, LOOPBACK);
        untilBroken(() -> {
            while (true) {
                Socket client = listener.accept();
                untilBroken(() -> relay(client, filters.get()));
            }
        });
    }

    private static void untilBroken(Callable<?> work) {
        Thread.startVirtualThread(new FutureTask<>(work));
    }

    private boolean relay(Socket client, Filter filter) throws IOException {
        open.add(client);
        try (client;
                Socket server = new Socket(LOOPBACK, target)) {
            if (isCut) {
                return false;
            }
            untilBroken(() -> {
                try {
                    return copy(client, server, client, filter::toServer);
                } finally {
                    if (!server.isOutputShutdown()) {
                        server.shutdownOutput(); // the filter still sees the last answer
                    }
                }
            });
            return copy(server, client, client, filter::toClient);
        } finally {
            open.remove(client);
        }
    }

    private boolean copy(Socket from, Socket to, Socket client, Check check) throws IOException {
        to.setTcpNoDelay(true);
        byte[] bytes = new byte[1 << 16];
        long left = budgets.getAsLong();
        for (int count; (count = from.getInputStream().read(bytes, 0, (int) Math.min(left, bytes.length))) > 0; ) {
            left -= count;
            relayed.addAndGet(count);
            if (!silent.contains(client) && check.passes(new String(bytes, 0, count, ISO_8859_1), client)) {
                to.getOutputStream().write(bytes, 0, count);
            }
        }
        if (left == 0) {
            to.shutdownOutput(); // a reset could destroy what was relayed, so that no socket would ever get anywhere
            from.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        return true;
    }

    /// Breaks each new connection at a random byte, after 4 to 8 KB in one direction. A tenth of all bytes so far is
    /// added, so that a hundred megabytes take a hundred handshakes and not twenty thousand.
    public void breakOften() {
        breakAfter(() -> ThreadLocalRandom.current().nextInt(4 << 10, 8 << 10) + relayed.get() / 10);
    }

    /// Breaks each new connection after a number of bytes in one direction.
    public void breakAfter(LongSupplier bytes) {
        budgets = bytes;
    }

    /// Where clients connect.
    public int port() {
        return listener.getLocalPort();
    }

    /// Leads new connections to another port, and leaves the open ones, as a changed name in DNS does.
    public void redirect(int port) {
        target = port;
    }

    /// Drops all further bytes of the open connections without closing them, as a firewall does that has forgotten
    /// them.
    public void silence() {
        silent.addAll(open);
    }

    /// Closes the open connections, and sets whether new ones are closed too.
    public void cut(boolean lasts) throws IOException {
        isCut = lasts;
        for (Socket each : open) {
            each.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut(true);
    }
}
