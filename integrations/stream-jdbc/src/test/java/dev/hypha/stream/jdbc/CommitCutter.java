package dev.hypha.stream.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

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
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    CommitCutter() throws IOException {
        untilClosed(() -> {
            while (true) {
                Socket client = listener.accept();
                untilClosed(() -> relay(client));
            }
        });
    }

    /// Without prepared statements, each COMMIT is sent as text.
    PostgresDatabase database() {
        return PostgresDatabase.at("jdbc:postgresql://127.0.0.1:" + listener.getLocalPort()
                        + "/postgres?sslmode=disable&preferQueryMode=simple")
                .username("postgres");
    }

    private static void untilClosed(Callable<?> work) {
        Thread.startVirtualThread(new FutureTask<>(work));
    }

    private boolean relay(Socket client) throws Exception {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), Postgres.port())) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            AtomicBoolean isCut = new AtomicBoolean();
            CountDownLatch answered = new CountDownLatch(1);
            untilClosed(() -> {
                byte[] bytes = new byte[8192];
                for (int count; (count = server.getInputStream().read(bytes)) > 0 && !isCut.get(); ) {
                    client.getOutputStream().write(bytes, 0, count);
                }
                answered.countDown();
                return true;
            });
            DataInputStream in = new DataInputStream(client.getInputStream());
            server.getOutputStream().write(message(in, 0));
            boolean hasResults = false;
            while (true) {
                byte[] message = message(in, 1);
                String text = new String(message, ISO_8859_1);
                Cut cut = hasResults && text.contains("COMMIT\0") ? planned.poll() : null;
                hasResults = text.contains(PAGE);
                isCut.set(cut != null);
                if (cut == Cut.DELAYED) {
                    client.shutdownOutput();
                    while (Postgres.sql("SELECT 1 FROM pg_locks WHERE NOT granted")
                            .isEmpty()) {
                        Thread.sleep(20);
                    }
                }
                if (cut == Cut.BEFORE) {
                    return done.add(cut);
                }
                server.getOutputStream().write(message);
                if (cut != null) {
                    answered.await();
                    return done.add(cut);
                }
            }
        }
    }

    /// Reads a message. The first of a connection has no byte for its type.
    private static byte[] message(DataInputStream in, int typeBytes) throws IOException {
        byte[] type = in.readNBytes(typeBytes);
        int length = in.readInt();
        return ByteBuffer.allocate(typeBytes + length)
                .put(type)
                .putInt(length)
                .put(in.readNBytes(length - Integer.BYTES))
                .array();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
