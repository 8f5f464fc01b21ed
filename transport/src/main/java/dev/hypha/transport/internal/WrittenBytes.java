package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Accounts for all that a [ResumingLink] writes, from its event loop or directly from a sender's thread. Only the
/// first socket takes direct writes.
final class WrittenBytes {
    /// Only control frames exceed the limit of kept bytes. A peer that lets them go this far never acknowledges.
    private static final int OVERFLOW_FACTOR = 4;

    private final SocketLink home;
    private final long keptMax;

    /// Orders direct writes with acknowledgements, and with the end of the first socket.
    private final Lock directWrite = new ReentrantLock();

    private volatile @Nullable KeptBytes kept;
    private long handshakeBytes;
    private volatile boolean isAtHome = true;
    private volatile boolean full;

    WrittenBytes(SocketLink home, long keptMax) {
        this.home = home;
        this.keptMax = keptMax;
    }

    void beginToKeep() {
        kept = new KeptBytes(handshakeBytes);
    }

    /// Null before [#beginToKeep]. The event loop may use it after [#leaveHome].
    @Nullable
    KeptBytes kept() {
        return kept;
    }

    /// Takes a write of the event loop, and returns whether the link can go on.
    boolean add(ByteBuf bytes) {
        KeptBytes keeping = kept;
        if (keeping == null) {
            handshakeBytes += bytes.readableBytes();
            return true;
        }
        keeping.add(bytes, System.nanoTime());
        full = keeping.size() >= keptMax;
        return keeping.size() <= OVERFLOW_FACTOR * keptMax;
    }

    boolean isFull() {
        return full;
    }

    boolean canWriteNow() {
        return isAtHome && !full && home.canWriteNow();
    }

    int writeNow(ByteBuffer bytes, int from, int to) {
        // A virtual thread that waits may lose its carrier to a function, and would keep the right to write so long.
        if (!directWrite.tryLock()) {
            return 0;
        }
        try {
            int taken = isAtHome ? home.writeNow(bytes, from, to) : 0;
            KeptBytes keeping = kept;
            if (keeping != null && taken > 0) {
                keeping.addCopy(bytes, from, taken, System.nanoTime());
                full = keeping.size() >= keptMax;
            }
            return taken;
        } catch (IOException e) {
            return 0; // the event loop takes over, and finds the break
        } finally {
            directWrite.unlock();
        }
    }

    void acknowledged(long count) {
        KeptBytes bytes = kept;
        if (bytes != null) {
            directWrite.lock();
            try {
                bytes.acknowledge(count);
                full = bytes.size() >= keptMax; // the end of this read lets the writer look
            } finally {
                directWrite.unlock();
            }
        }
    }

    void leaveHome() {
        directWrite.lock();
        try {
            isAtHome = false;
            home.release(); // its second descriptor would keep a closed socket open
        } finally {
            directWrite.unlock();
        }
    }
}
