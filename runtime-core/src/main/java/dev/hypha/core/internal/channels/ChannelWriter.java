package dev.hypha.core.internal.channels;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.ChannelSender;
import dev.hypha.core.internal.frames.Callers;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The writing end of a channel: takes credit, and passes on as many bytes as it has credit for.
public abstract class ChannelWriter implements ChannelSender, ChannelPeer, ChannelEnd {
    /// The maximum number of bytes that are passed on at a time, and of those in a frame.
    public static final int FRAME_BYTES_MAX = 64 * 1024;

    final ChannelHost host;
    final ChannelAddress address;
    private final ChannelOwner owner;
    private final ChannelCredit credit = new ChannelCredit();
    private @Nullable ChannelValueWriter values;
    private boolean closed;

    ChannelWriter(ChannelHost host, ChannelAddress address, ChannelOwner owner) {
        this.host = host;
        this.address = address;
        this.owner = owner;
    }

    /// The identities on whose behalf it writes.
    final Callers callers() {
        return owner.callers();
    }

    // ---- implemented by local and remote writers

    /// Looks for the receiver. Called once, before all other methods.
    public abstract void open();

    /// Passes on this number of bytes, for which there is credit. The caller may overwrite them afterwards.
    abstract void put(ByteBuffer bytes, int length);

    /// Reports the normal end of the stream to the receiver.
    abstract void finish();

    /// Reports the end of an incomplete stream to the receiver.
    abstract void breakOff(String why);

    // ---- writing

    @Override
    public final void write(ByteBuffer bytes) throws InterruptedException {
        checkOpen();
        while (bytes.hasRemaining()) {
            put(bytes, credit.take(Math.min(bytes.remaining(), FRAME_BYTES_MAX)));
        }
    }

    @Override
    public final void write(Object value) throws InterruptedException {
        Objects.requireNonNull(value, "value");
        checkOpen();
        @Nullable ChannelValueWriter encoder = values;
        if (encoder == null) {
            encoder = new ChannelValueWriter(address, owner.values());
            values = encoder;
        }
        ByteBuffer encoded = encoder.encode(value);
        try {
            write(encoded);
        } catch (InterruptedException e) {
            if (encoded.position() > 0) {
                end(ChannelErrors.senderInterrupted(address)); // the receiver could not find the next value
            }
            throw e;
        }
    }

    private void checkOpen() {
        credit.check();
        if (isClosed()) {
            throw new ChannelException(ChannelErrors.closedHere(address));
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    final ChannelCredit credit() {
        return credit;
    }

    // ---- called by the receiver

    @Override
    public final void granted(long bytes) {
        credit.grant(bytes);
    }

    @Override
    public final void stopped(String why) {
        credit.stop(why);
    }

    // ---- closing

    @Override
    public final void close() {
        if (claimClose()) {
            finish();
            credit.stop(ChannelErrors.closedHere(address));
        }
    }

    @Override
    public final void ownerEnded() {
        end(ChannelErrors.senderEnded(address, owner.id(), host.node()));
    }

    /// Ends the stream as broken, on both sides.
    final void end(String why) {
        if (claimClose()) {
            credit.stop(why);
            breakOff(why);
        }
    }

    private boolean claimClose() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
        }
        owner.closed(this);
        return true;
    }

    @Override
    public final String toString() {
        return "ChannelSender[to " + address.name() + " on " + address.node() + (isClosed() ? ", closed]" : "]");
    }
}
