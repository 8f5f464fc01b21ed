package dev.hypha.bench.support;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/// Passes the connections to a port of loopback on to a server, as one link with a rate and a delay would. Many kernels
/// of virtual machines lack `netem`. A relay loses no packet, so TCP never slows down by itself.
public final class SlowLink implements AutoCloseable {
    /// How much waits at the link before a sender must.
    private static final long QUEUE_NANOS = Duration.ofMillis(20).toNanos();

    private final Duration delay;
    private final long bytesPerSecond;
    private final ServerSocket listener;

    /// One direction, which all connections share.
    private final class Direction {
        private long freeNanos = System.nanoTime();

        /// Returns when the bytes have left.
        synchronized long send(int bytes) {
            freeNanos = Math.max(freeNanos, System.nanoTime()) + bytes * 1_000_000_000L / bytesPerSecond;
            return freeNanos;
        }
    }

    /// Listens on a port of loopback.
    public SlowLink(int port, Duration roundTrip, long bytesPerSecond) throws IOException {
        this.delay = roundTrip.dividedBy(2);
        this.bytesPerSecond = bytesPerSecond;
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }

    /// Takes its own port, the round trip in milliseconds, the bytes a second, and the host and the port of the server.
    static void main(String[] arguments) throws IOException {
        try (SlowLink link = new SlowLink(
                Integer.parseInt(arguments[0]),
                Duration.ofMillis(Long.parseLong(arguments[1])),
                Long.parseLong(arguments[2]))) {
            link.leadTo(arguments[3], Integer.parseInt(arguments[4]));
            System.out.println("ready");
            BenchJvm.awaitEnd();
        }
    }

    /// Begins to accept connections, and returns.
    public void leadTo(String host, int port) {
        Direction up = new Direction();
        Direction down = new Direction();
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                try {
                    Socket server = new Socket(host, port);
                    carry(client, server, up);
                    carry(server, client, down);
                } catch (IOException _) {
                    client.close(); // the server may listen later
                }
            }
        });
    }

    private void carry(Socket from, Socket to, Direction link) throws IOException {
        to.setTcpNoDelay(true);
        from.setReceiveBufferSize(128 << 10);
        DelayLine<byte[]> flying = new DelayLine<>(delay);
        start(() -> {
            byte[] buffer = new byte[32 << 10];
            try {
                InputStream in = from.getInputStream();
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    long left = link.send(count);
                    flying.add(Arrays.copyOf(buffer, count), left);
                    DelayLine.sleepUntil(left - QUEUE_NANOS);
                }
                return true;
            } finally {
                flying.add(new byte[0], System.nanoTime());
            }
        });
        start(() -> {
            for (byte[] next = flying.take(); next.length > 0; next = flying.take()) {
                to.getOutputStream().write(next);
            }
            to.shutdownOutput();
            return true;
        });
    }

    /// An exception ends only its connection.
    private static void start(Callable<?> work) {
        Thread.ofPlatform().daemon().start(new FutureTask<>(work));
    }

    /// Accepts no further connections.
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
