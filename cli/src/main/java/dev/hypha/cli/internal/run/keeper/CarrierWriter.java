package dev.hypha.cli.internal.run.keeper;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Writes to a carrier on another thread, because a link that hangs blocks each write. Senders bound what they have not
/// seen confirmed. Thread safe.
final class CarrierWriter {
    /// Hundreds of idle carriers need only a few threads for their heartbeats.
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            3,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("hypha-keeper-write").factory());

    interface Line {
        void writeTo(OutputStream out) throws IOException;
    }

    private final OutputStream out;
    private final Queue<Line> lines = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWriting = new AtomicBoolean();
    private volatile boolean isOpen = true;

    CarrierWriter(OutputStream carrier) {
        out = new BufferedOutputStream(carrier, 2 * Packet.DATA_MAX);
    }

    /// Drops the line if the carrier has ended, which its reader finds too.
    void send(Line line) {
        if (isOpen) {
            lines.add(line);
            if (isWriting.compareAndSet(false, true)) {
                THREADS.execute(this::write);
            }
        }
    }

    /// It does not close the stream after a failure: a socket would take a farewell with it that is still to be
    /// read.
    private void write() {
        try {
            do {
                for (@Nullable Line next = lines.poll(); next != null && isOpen; next = lines.poll()) {
                    next.writeTo(out);
                }
                out.flush();
                isWriting.set(false);
            } while (!lines.isEmpty() && isOpen && isWriting.compareAndSet(false, true));
        } catch (IOException e) {
            isOpen = false;
            lines.clear();
        }
    }

    /// Closes the stream behind the lines that wait.
    void close() {
        send(stream -> {
            isOpen = false;
            stream.close();
        });
    }
}
