package dev.hypha.stream.jdbc;

import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A proxy in front of [Postgres] that drops connections at the COMMIT of transactions with results.
final class CommitCutter implements Closeable {
    enum Cut {
        /// The server never gets the COMMIT.
        BEFORE,
        /// The server commits, and its answer is lost.
        AFTER,
        /// The server gets the COMMIT only when the client's next attempt is waiting for it.
        DELAYED
    }

    /// A text that only results contain.
    static final String PAGE = "/cut-here";

    final Queue<Cut> planned = new ConcurrentLinkedQueue<>();
    final Queue<Cut> done = new ConcurrentLinkedQueue<>();
    private final TcpRelay relay;

    CommitCutter() throws IOException {
        relay = new TcpRelay(Postgres.shared().port(), Cutting::new);
    }

    /// Without prepared statements, each COMMIT is sent as text.
    PostgresDatabase database() {
        return PostgresDatabase.at("jdbc:postgresql://127.0.0.1:" + relay.port()
                        + "/postgres?sslmode=disable&preferQueryMode=simple")
                .username("postgres");
    }

    private final class Cutting implements TcpRelay.Filter {
        private boolean hasResults;
        private volatile Cut cut;

        @Override
        public boolean toServer(String bytes, Socket client) throws IOException {
            if (!bytes.contains("COMMIT\0")) {
                hasResults |= bytes.contains(PAGE);
                return true;
            }
            cut = hasResults ? planned.poll() : null;
            hasResults = false;
            if (cut == Cut.BEFORE) {
                return drop(client);
            } else if (cut == Cut.DELAYED) {
                client.shutdownOutput();
                Await.until(() -> !ViewsTable.sql("SELECT 1 FROM pg_locks WHERE NOT granted")
                        .isEmpty());
            }
            return true;
        }

        @Override
        public boolean toClient(String bytes, Socket client) throws IOException {
            return cut == null || drop(client);
        }

        private boolean drop(Socket client) throws IOException {
            if (!client.isClosed()) {
                client.close();
                done.add(cut);
            }
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
