package dev.hypha.core.internal.channels;

import dev.hypha.ChannelAddress;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A sender whose receiver is on another node. It sends the bytes in frames, and receives credit for more.
///
/// The same object is the frame that opens the channel. All its frames use the data lane, so that the end of the
/// stream arrives after its bytes.
public final class RemoteChannelWriter extends ChannelWriter implements OutgoingFrame {
    private final long giveUpAt;

    /// Set while the opening frame is written, and read while later frames are written. The thread that does this
    /// has the right to write.
    private long id;
    private @Nullable ChannelOutlets outlets;
    private boolean knowsLenientOwners;

    // Guarded by this: a thread that sees the outbox while it has the lock may send frames after the opening one.
    private volatile @Nullable ChannelOutbox outbox;
    private @Nullable Closing endBeforeOpen;
    private boolean gaveUp;

    public RemoteChannelWriter(ChannelHost host, ChannelAddress address, ChannelOwner owner) {
        super(host, address, owner);
        this.giveUpAt = System.nanoTime() + host.openTimeout().toNanos();
    }

    // ---- opening

    @Override
    public void open() {
        @Nullable String tooMany = callers().tooMany();
        if (tooMany != null) {
            stopped("HYP-AUTH-006 " + tooMany);
            return;
        }
        @Nullable ChannelLink link = host.linkTo(address.node());
        if (link != null) {
            connect(link);
            return;
        }
        long left = giveUpAt - System.nanoTime();
        if (left <= 0) {
            giveUp();
            return;
        }
        host.whenLinksChange(this::open, left);
        @Nullable ChannelLink between = host.linkTo(address.node());
        if (between != null) {
            connect(between);
        }
    }

    private synchronized void connect(ChannelLink link) {
        if (outbox != null || gaveUp) {
            return;
        }
        Connection connection = link.connection();
        outlets = link.outlets();
        knowsLenientOwners = (connection.peer().features() & Features.LENIENT_OWNERS) != 0;
        outbox = new ChannelOutbox(connection, this); // before credit can arrive
        connection.send(this);
        if (endBeforeOpen != null) {
            connection.send(endBeforeOpen);
        }
    }

    private void giveUp() {
        synchronized (this) {
            if (outbox != null || gaveUp) {
                return;
            }
            gaveUp = true;
        }
        stopped(ChannelErrors.nodeUnreachable(address, host.node(), host.openTimeout()));
    }

    @Override
    public void writeTo(FrameWriter out) {
        if (outlets != null) {
            id = outlets.register(this);
        }
        ChannelFrames.writeOpen(
                id, address, knowsLenientOwners ? callers() : callers().binding(_ -> false), out);
    }

    @Override
    public void dropped(CloseReason reason) {
        lost(reason);
    }

    /// Stops the writer, because the connection is closed.
    void lost(CloseReason reason) {
        stopped(ChannelErrors.nodeLost(address, address.node(), reason.toString()));
    }

    // ---- writing

    /// The id of the channel on its connection. Only valid while a frame is written.
    long id() {
        return id;
    }

    @Override
    void put(ByteBuffer bytes, int length) {
        @Nullable ChannelOutbox open = outbox;
        if (open == null) {
            throw new IllegalStateException("credit came for " + this + ", which was not opened");
        }
        open.write(bytes, length);
    }

    /// Reports that a frame of this channel could not be written.
    void unsent(CloseReason reason) {
        if (reason.kind() == CloseReason.Kind.UNENCODABLE) {
            end(ChannelErrors.unsent(address, reason.message()));
        }
    }

    // ---- ending

    @Override
    void finish() {
        send(new Closing(null));
    }

    @Override
    void breakOff(String why) {
        send(new Closing(why));
    }

    private void send(Closing closing) {
        @Nullable ChannelOutbox open;
        synchronized (this) {
            open = outbox;
            if (open == null) {
                endBeforeOpen = closing;
            }
        }
        if (open != null) {
            open.connection().send(closing);
        }
    }

    /// The last frame of the channel.
    private final class Closing implements OutgoingFrame {
        private final @Nullable String why;

        Closing(@Nullable String why) {
            this.why = why;
        }

        @Override
        public void writeTo(FrameWriter out) {
            if (outlets != null) {
                outlets.remove(id);
            }
            ChannelFrames.writeClose(id, why, out);
        }

        @Override
        public void dropped(CloseReason reason) {
            // the end of the connection itself ends the channel
        }
    }
}
