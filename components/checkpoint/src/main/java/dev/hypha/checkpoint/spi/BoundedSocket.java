package dev.hypha.checkpoint.spi;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// A socket with a time limit for writes, as [Socket#setSoTimeout] sets one for reads. The JDK has no such limit: a
/// write to a server that hangs, or over a network that is down, blocks until TCP gives up after many minutes.
///
/// It is meant for stores on servers. The limit applies to each 64 KiB, so a slow network can take as long as it needs.
/// When the limit is exceeded, the socket is closed. TLS may be layered over it.
public final class BoundedSocket extends Socket {
    private static final int PART_BYTES = 1 << 16;
    private static final ScheduledThreadPoolExecutor LIMITS = limits();

    private final Duration timeout;
    private volatile boolean givenUp;

    /// Creates an unconnected socket.
    ///
    /// @param timeout the longest time in which the other side may accept no data
    public BoundedSocket(Duration timeout) {
        this.timeout = timeout;
    }

    private static ScheduledThreadPoolExecutor limits() {
        ScheduledThreadPoolExecutor limits = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("hypha-store-writes").factory());
        limits.setRemoveOnCancelPolicy(true);
        return limits;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new Bounded(super.getOutputStream());
    }

    private void giveUp() {
        givenUp = true;
        try {
            close();
        } catch (IOException e) {
            return; // the writer receives an exception in any case
        }
    }

    private final class Bounded extends FilterOutputStream {
        private Bounded(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length; done += PART_BYTES) {
                writePart(bytes, from + done, Math.min(PART_BYTES, length - done));
            }
        }

        private void writePart(byte[] bytes, int from, int length) throws IOException {
            Future<?> limit = LIMITS.schedule(BoundedSocket.this::giveUp, timeout.toNanos(), TimeUnit.NANOSECONDS);
            try {
                out.write(bytes, from, length);
            } catch (IOException e) {
                if (!givenUp) {
                    throw e;
                }
                SocketTimeoutException late = new SocketTimeoutException(
                        "the other side has accepted no data for " + timeout.toMillis() + " ms");
                late.initCause(e);
                throw late;
            } finally {
                limit.cancel(false);
            }
        }
    }
}
