package dev.hypha.core.internal.channels;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.transport.IncomingFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// The bytes that one sender has written and its reader has not read yet. The inbox is created when the sender asks
/// for its receiver, and attached to the reader when that is open. Until then the sender has no credit.
///
/// The sender's side (its thread, or the event loop of its connection) adds bytes and reports how the stream ends;
/// the reader takes chunks. Only the reader uses a chunk that it has taken, so copying needs no lock.
public final class ChannelInbox {
    /// Larger frames are kept without a copy. A kept frame may occupy the whole buffer in which it arrived, so
    /// this also limits by how much the memory of a slow channel exceeds its window.
    private static final int KEEP_MIN = Thresholds.of(32 * 1024, 1);

    private static final int CHUNK_BYTES_MIN = 2 * 1024;
    private static final int CHUNK_BYTES_MAX = 64 * 1024;
    private static final int SPARES_MAX = 4;

    private final ChannelAddress address;
    private final ChannelPeer sender;
    private final ArrayDeque<ChannelChunk> chunks = new ArrayDeque<>();
    /// Chunks of [#chunkBytes] that can be used again.
    private final ArrayDeque<ChannelChunk> spares = new ArrayDeque<>(SPARES_MAX);
    private @Nullable ChannelWait reader;
    private int chunkBytes = CHUNK_BYTES_MIN;
    /// The number of bytes that the sender may still send. It is also counted here, because a sender on another
    /// node cannot be trusted.
    private long credit;

    private long arrived;
    private boolean finished;
    private boolean abandoned;
    private @Nullable String broken;

    ChannelInbox(ChannelAddress address, ChannelPeer sender) {
        this.address = address;
        this.sender = sender;
    }

    ChannelAddress address() {
        return address;
    }

    // ---- the sender's side

    /// Adds a copy of bytes from a sender on this node, which has taken credit for them.
    void put(ByteBuffer bytes, int length) {
        @Nullable ChannelWait waiting;
        synchronized (this) {
            if (abandoned) {
                bytes.position(bytes.position() + length);
                return;
            }
            credit -= length;
            arrived += length;
            fill(bytes, length);
            waiting = reader;
        }
        if (waiting != null) {
            waiting.wake();
        }
    }

    /// Adds the bytes of a frame.
    ///
    /// @throws WireException if the sender does not have enough credit for them
    void put(IncomingFrame frame) {
        ByteBuffer bytes = frame.body().buffer();
        int length = bytes.remaining();
        @Nullable ChannelWait waiting;
        synchronized (this) {
            if (abandoned) {
                return;
            }
            if (length > credit) {
                throw new WireException("HYP-WIRE-001 " + length + " bytes of channel '" + address.name()
                        + "' where the sender has credit for " + credit);
            }
            credit -= length;
            arrived += length;
            if (length >= KEEP_MIN) {
                chunks.add(ChannelChunk.of(frame.retain()));
            } else {
                fill(bytes, length);
            }
            waiting = reader;
        }
        if (waiting != null) {
            waiting.wake();
        }
    }

    private void fill(ByteBuffer bytes, int length) {
        @Nullable ChannelChunk last = chunks.peekLast();
        int left = last == null ? length : length - last.put(bytes, length);
        while (left > 0) {
            ChannelChunk next = newChunk(left);
            chunks.add(next);
            left -= next.put(bytes, left);
        }
    }

    private ChannelChunk newChunk(int wanted) {
        @Nullable ChannelChunk reused = spares.poll();
        if (reused != null) {
            return reused;
        }
        // chunks stay small for small channels, and grow if the reader falls behind
        chunkBytes = Math.min(CHUNK_BYTES_MAX, Math.max(wanted, chunks.isEmpty() ? chunkBytes : 2 * chunkBytes));
        return ChannelChunk.empty(chunkBytes);
    }

    /// Marks the normal end of the stream.
    void finish() {
        synchronized (this) {
            finished = true;
        }
        wakeReader();
    }

    /// Marks the end of an incomplete stream. Only the first end counts.
    void fail(String why) {
        synchronized (this) {
            if (finished || broken != null) {
                return;
            }
            broken = why;
        }
        wakeReader();
    }

    private void wakeReader() {
        @Nullable ChannelWait waiting;
        synchronized (this) {
            waiting = reader;
        }
        if (waiting != null) {
            waiting.wake();
        }
    }

    /// Whether the sender has ended without closing the stream.
    public synchronized boolean isBroken() {
        return broken != null;
    }

    // ---- the reader's side

    /// Attaches the reader, so that the sender may send.
    void attach(ChannelWait waiting, int windowBytes) {
        synchronized (this) {
            reader = waiting;
        }
        giveBack(windowBytes);
        waiting.wake();
    }

    /// Returns the next bytes, [ChannelChunk#END], or null if there are none yet.
    ///
    /// @param used a chunk that was read completely
    /// @throws ChannelException if the stream is broken, and everything before that was read
    synchronized @Nullable ChannelChunk next(@Nullable ChannelChunk used) {
        if (used != null) {
            recycle(used);
        }
        @Nullable ChannelChunk next = chunks.poll();
        if (next != null) {
            next.toReading();
            return next;
        }
        if (broken != null) {
            throw new ChannelException(broken);
        }
        return finished ? ChannelChunk.END : null;
    }

    private void recycle(ChannelChunk used) {
        if (used.isReusable() && spares.size() < SPARES_MAX && used.capacity() == chunkBytes) {
            used.clear();
            spares.push(used);
        } else {
            used.release();
        }
    }

    /// Whether [#next] would return a chunk or throw an exception.
    synchronized boolean hasNews() {
        return !chunks.isEmpty() || finished || broken != null;
    }

    synchronized long arrived() {
        return arrived;
    }

    synchronized boolean hasChunks() {
        return !chunks.isEmpty();
    }

    /// Allows the sender to send more bytes.
    void giveBack(long bytes) {
        synchronized (this) {
            if (finished || broken != null) {
                return;
            }
            credit += bytes;
        }
        sender.granted(bytes);
    }

    /// Drops all bytes, because nobody reads them any more, or ever will.
    ///
    /// @param why the reason that the sender receives
    public void abandon(String why) {
        synchronized (this) {
            if (abandoned) {
                return;
            }
            abandoned = true;
            chunks.forEach(ChannelChunk::release);
            chunks.clear();
            spares.clear();
            if (finished || broken != null) {
                return;
            }
        }
        sender.stopped(why);
    }
}
