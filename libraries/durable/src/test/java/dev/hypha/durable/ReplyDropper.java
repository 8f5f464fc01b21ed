package dev.hypha.durable;

import dev.hypha.testkit.internal.TcpRelay;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;

/// A proxy in front of the test's PostgreSQL. It lets the server carry out a request, and then closes the connection
/// instead of passing the answer on.
final class ReplyDropper implements Closeable {
    private final TcpRelay relay;
    private final URI server;
    private final AtomicInteger planned = new AtomicInteger();
    private final AtomicInteger dropped = new AtomicInteger();
    private volatile String marker = "";

    ReplyDropper(TestDatabase target) throws IOException {
        server = URI.create(target.keys().get("durable.url").substring("jdbc:".length()));
        relay = new TcpRelay(server.getPort(), Dropping::new);
    }

    /// Without prepared statements, each request contains its text.
    TestDatabase database() {
        return TestDatabase.postgres("jdbc:postgresql://127.0.0.1:" + relay.port() + server.getPath() + "?"
                + server.getQuery() + "&sslmode=disable&prepareThreshold=0");
    }

    void dropRepliesTo(String text, int times) {
        marker = text;
        planned.set(times);
    }

    int dropped() {
        return dropped.get();
    }

    private final class Dropping implements TcpRelay.Filter {
        private volatile boolean drops;

        @Override
        public boolean toServer(String bytes, Socket client) {
            if (bytes.contains(marker) && planned.getAndDecrement() > 0) {
                drops = true;
            }
            return true;
        }

        @Override
        public boolean toClient(String bytes, Socket client) throws IOException {
            if (drops && !client.isClosed() && bytes.contains("Z\0\0\0\5I")) { // it has committed
                dropped.incrementAndGet();
                client.close();
            }
            return !drops;
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
