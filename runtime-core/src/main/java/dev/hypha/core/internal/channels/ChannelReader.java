package dev.hypha.core.internal.channels;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.spi.FunctionDescriptor;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The reading end of a channel, on whichever node its sender is.
///
/// The lock exists for [#close], which another thread may call during a read. It is not held while waiting.
public final class ChannelReader extends ChannelWait implements ChannelReceiver, ChannelEnd {
    private static final int END = -1;
    private static final int NOTHING_YET = 0;

    private final ChannelHost host;
    private final ChannelAddress address;
    private final ChannelOwner owner;
    private final int windowBytes;
    private final ChannelValues values;

    /// Whether a sender was accepted; guarded by the lock of `Channels`.
    private boolean claimed;

    private volatile @Nullable ChannelInbox inbox;
    private volatile boolean closed;

    // Guarded by this.
    private @Nullable ChannelChunk current;
    private long unreturned;
    private long bytesRead;

    public ChannelReader(ChannelHost host, ChannelAddress address, ChannelOwner owner) {
        this.host = host;
        this.address = address;
        this.owner = owner;
        this.windowBytes = host.windowBytes();
        this.values = new ChannelValues(address, owner.values());
    }

    @Override
    public ChannelAddress address() {
        return address;
    }

    /// The function of the task that reads.
    public FunctionDescriptor<?, ?> function() {
        return owner.function();
    }

    public ChannelOwner owner() {
        return owner;
    }

    /// Reserves the reader for a sender. Called with the lock of `Channels`.
    ///
    /// @return false if it already has a sender, or had one
    public boolean claim() {
        boolean first = !claimed;
        claimed = true;
        return first;
    }

    /// Connects the reader with the sender for which it was reserved.
    public void attach(ChannelInbox from) {
        synchronized (this) {
            if (!closed) {
                inbox = from;
            }
        }
        if (closed) {
            from.abandon(ChannelErrors.receiverClosed(address));
        } else {
            from.attach(this, windowBytes);
        }
    }

    // ---- reading

    @Override
    public int read(ByteBuffer target) throws InterruptedException {
        if (!target.hasRemaining()) {
            throw new IllegalArgumentException("the target buffer has no room");
        }
        while (true) {
            int copied = readNow(target);
            if (copied != NOTHING_YET) {
                return copied;
            }
            await();
        }
    }

    private synchronized int readNow(ByteBuffer target) {
        checkOpen();
        int copied = 0;
        while (target.hasRemaining()) {
            @Nullable ChannelChunk chunk = copied == 0 ? chunk() : chunkWithoutFailing();
            if (chunk == null) {
                return copied;
            }
            if (chunk == ChannelChunk.END) {
                return copied == 0 ? END : copied;
            }
            int length = Math.min(target.remaining(), chunk.bytes().remaining());
            ChannelChunk.copy(chunk.bytes(), target, length);
            consumed(length);
            copied += length;
        }
        return copied;
    }

    @Override
    public <T> Optional<T> read(Class<T> type) throws InterruptedException {
        while (true) {
            synchronized (this) {
                checkOpen();
                @Nullable ChannelChunk chunk = chunk();
                if (chunk == ChannelChunk.END) {
                    values.expectNothingLeft();
                    return Optional.empty();
                }
                if (chunk != null) {
                    int before = chunk.bytes().remaining();
                    boolean whole;
                    try {
                        whole = values.take(chunk.bytes());
                    } finally {
                        consumed(before - chunk.bytes().remaining());
                    }
                    if (whole) {
                        return Optional.of(values.value(type));
                    }
                    continue;
                }
            }
            await();
        }
    }

    @Override
    public synchronized long unread() {
        @Nullable ChannelInbox from = inbox;
        return closed || from == null ? 0 : from.arrived() - bytesRead;
    }

    private void checkOpen() {
        if (closed) {
            throw new ChannelException(ChannelErrors.closedHere(address));
        }
    }

    /// Returns a chunk with unread bytes, [ChannelChunk#END], or null if there is none yet.
    private @Nullable ChannelChunk chunk() {
        @Nullable ChannelChunk present = current;
        if (present != null && (present == ChannelChunk.END || present.bytes().hasRemaining())) {
            return present;
        }
        @Nullable ChannelInbox from = inbox;
        if (from == null) {
            return null;
        }
        current = null;
        current = from.next(present);
        return current;
    }

    /// Works like [#chunk], but leaves a failure to the next read, because this one has already returned
    /// some bytes.
    private @Nullable ChannelChunk chunkWithoutFailing() {
        @Nullable ChannelInbox from = inbox;
        boolean more = current != null
                && (current == ChannelChunk.END || current.bytes().hasRemaining());
        return more || (from != null && from.hasChunks()) ? chunk() : null;
    }

    /// Allows the sender to send more, in sufficiently large steps.
    private void consumed(int bytes) {
        unreturned += bytes;
        bytesRead += bytes;
        @Nullable ChannelInbox from = inbox;
        if (unreturned >= windowBytes / 4 && from != null) {
            long giving = unreturned;
            unreturned = 0;
            from.giveBack(giving);
        }
    }

    @Override
    boolean isOver() {
        @Nullable ChannelInbox from = inbox;
        return closed || (from != null && from.hasNews());
    }

    // ---- closing

    @Override
    public void close() {
        @Nullable ChannelInbox from;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            from = inbox;
            if (current != null) {
                current.release();
                current = null;
            }
        }
        host.unbind(this);
        owner.closed(this);
        if (from != null) {
            from.abandon(ChannelErrors.receiverClosed(address));
        }
        wake();
    }

    @Override
    public void ownerEnded() {
        close();
    }

    @Override
    public String toString() {
        return "ChannelReceiver[" + address.name() + " on " + address.node() + (closed ? ", closed]" : "]");
    }
}
