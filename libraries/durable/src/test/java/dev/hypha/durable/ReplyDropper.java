package dev.hypha.durable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// A proxy in front of the test's PostgreSQL. It lets the server carry out a request, and then closes the connection
/// instead of passing the answer on.
final class ReplyDropper implements Closeable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final URI server;
    private final AtomicInteger planned = new AtomicInteger();
    private final AtomicInteger dropped = new AtomicInteger();
    private volatile String marker = "";

    ReplyDropper(TestDatabase target) throws IOException {
        server = URI.create(target.keys().get("durable.url").substring("jdbc:".length()));
        untilClosed(() -> {
            while (true) {
                Socket client = listener.accept();
                untilClosed(() -> relay(client));
            }
        });
    }

    /// Without prepared statements, each request contains its text.
    TestDatabase database() {
        return TestDatabase.postgres("jdbc:postgresql://127.0.0.1:" + listener.getLocalPort() + server.getPath() + "?"
                + server.getQuery() + "&sslmode=disable&prepareThreshold=0");
    }

    void dropRepliesTo(String text, int times) {
        marker = text;
        planned.set(times);
    }

    int dropped() {
        return dropped.get();
    }

    private static void untilClosed(Callable<?> work) {
        Thread.startVirtualThread(new FutureTask<>(work));
    }

    private boolean relay(Socket client) throws IOException {
        try (client;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            AtomicBoolean drops = new AtomicBoolean();
            untilClosed(() -> {
                try (upstream) {
                    byte[] bytes = new byte[1 << 16];
                    for (int count; (count = client.getInputStream().read(bytes)) > 0; ) {
                        if (new String(bytes, 0, count, ISO_8859_1).contains(marker) && planned.getAndDecrement() > 0) {
                            drops.set(true);
                        }
                        upstream.getOutputStream().write(bytes, 0, count);
                    }
                }
                return true;
            });
            byte[] bytes = new byte[1 << 16];
            for (int count; (count = upstream.getInputStream().read(bytes)) > 0; ) {
                if (!drops.get()) {
                    client.getOutputStream().write(bytes, 0, count);
                } else if (new String(bytes, 0, count, ISO_8859_1).contains("Z\0\0\0\5I")) { // it has committed
                    return dropped.incrementAndGet() > 0;
                }
            }
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
