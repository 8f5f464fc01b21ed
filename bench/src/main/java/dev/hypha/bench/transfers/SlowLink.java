package dev.hypha.bench.transfers;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/// Passes the connections to a port of loopback on to a server, as one link with a rate and a delay would. Many kernels
/// of virtual machines lack `netem`. A relay loses no packet, so TCP never slows down by itself.
final class SlowLink {
    static final long BYTES_PER_SECOND = 100_000_000 / 8;
    private static final long DELAY_NANOS = Duration.ofMillis(20).toNanos();

    /// How much waits at the link before a sender must.
    private static final long QUEUE_NANOS = Duration.ofMillis(20).toNanos();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Piece(byte[] bytes, long arrivalNanos) {}

    /// One direction, which all connections share.
    private static final class Direction {
        private long freeNanos = System.nanoTime();

        /// Returns when the bytes have left.
        synchronized long send(int bytes) {
            freeNanos = Math.max(freeNanos, System.nanoTime()) + bytes * 1_000_000_000L / BYTES_PER_SECOND;
            return freeNanos;
        }
    }

    private SlowLink() {}

    /// Takes its own port, and the host and the port of the server.
    static void main(String[] arguments) throws IOException {
        Direction up = new Direction();
        Direction down = new Direction();
        try (ServerSocket listener =
                new ServerSocket(Integer.parseInt(arguments[0]), 50, InetAddress.getLoopbackAddress())) {
            System.out.println("ready");
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                Socket server = new Socket(arguments[1], Integer.parseInt(arguments[2]));
                carry(client, server, up);
                carry(server, client, down);
            }
        }
    }

    private static void carry(Socket from, Socket to, Direction link) throws IOException {
        to.setTcpNoDelay(true);
        from.setReceiveBufferSize(128 << 10);
        BlockingQueue<Piece> flying = new LinkedBlockingQueue<>();
        start(() -> {
            byte[] buffer = new byte[32 << 10];
            try {
                InputStream in = from.getInputStream();
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    long left = link.send(count);
                    flying.add(new Piece(Arrays.copyOf(buffer, count), left + DELAY_NANOS));
                    sleepUntil(left - QUEUE_NANOS);
                }
                return true;
            } finally {
                flying.add(new Piece(new byte[0], System.nanoTime() + DELAY_NANOS));
            }
        });
        start(() -> {
            for (Piece next = flying.take(); next.bytes.length > 0; next = flying.take()) {
                sleepUntil(next.arrivalNanos);
                to.getOutputStream().write(next.bytes);
            }
            to.shutdownOutput();
            return true;
        });
    }

    /// An exception ends only its connection.
    private static void start(Callable<?> work) {
        Thread.ofPlatform().daemon().start(new FutureTask<>(work));
    }

    private static void sleepUntil(long nanos) {
        while (System.nanoTime() - nanos < 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
