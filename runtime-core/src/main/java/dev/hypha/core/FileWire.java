package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireWriter;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.internal.ManagedConnection;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The FILE frames of one connection. Its end is made when a call first needs it. Thread safe.
///
/// @param <E> that of a caller or of a callee
final class FileWire<E extends FileCarrier.End> implements FileCarrier.Wire {
    private final Connection connection;
    private final Function<FileCarrier.Wire, E> opening;
    private volatile @Nullable E end;
    private volatile boolean closed;

    FileWire(Connection connection, Function<FileCarrier.Wire, E> opening) {
        this.connection = connection;
        this.opening = opening;
    }

    /// Returns its end.
    ///
    /// @throws CallRefusedException if either node cannot carry files
    E end() {
        @Nullable E known = end;
        return known != null ? known : open();
    }

    private synchronized E open() {
        @Nullable E known = end;
        if (known != null) {
            return known;
        } else if ((connection.peer().features() & Features.FILES) == 0) {
            throw new CallRefusedException(new Failure.Incompatible(
                    "HYP-FILE-004", peer() + " runs an older release, which knows no DataFile; upgrade it", false));
        }
        E opened = opening.apply(this);
        end = opened;
        if (closed) {
            opened.closed();
        }
        return opened;
    }

    /// The carrier limits what is on its way, so files hold no credit, and keep no call from arriving.
    void onFrame(IncomingFrame frame) {
        try {
            end().received(frame.body());
        } catch (CallRefusedException e) {
            throw new WireException(e.failure().message());
        }
        if (frame.size() > 0) {
            connection.consumed(frame.size());
        }
    }

    void onClosed() {
        closed = true;
        @Nullable E known = end;
        if (known != null) {
            known.closed();
        }
    }

    @Override
    public NodeId peer() {
        return connection.peer().hello().node();
    }

    @Override
    public boolean peerKnowsCommonFolders() {
        return (connection.peer().features() & Features.COMMON_FOLDERS) != 0;
    }

    @Override
    public boolean peerKnowsAddresses() {
        return (connection.peer().features() & Features.SIGNED_ADDRESSES) != 0;
    }

    @Override
    public void signal(Consumer<WireWriter> message) {
        connection.send(new Frame(message, true, () -> {}));
    }

    @Override
    public void send(Consumer<WireWriter> message, Runnable whenGone) {
        ManagedConnection.of(connection).sendWithoutWaiting(new Frame(message, false, whenGone));
    }

    /// All have one id, and so keep their order.
    private final class Frame implements OutgoingFrame {
        private final Consumer<WireWriter> message;
        private final boolean isSignal;
        private final Runnable whenGone;

        Frame(Consumer<WireWriter> message, boolean isSignal, Runnable whenGone) {
            this.message = message;
            this.isSignal = isSignal;
            this.whenGone = whenGone;
        }

        @Override
        public boolean control() {
            return isSignal;
        }

        @Override
        public void writeTo(FrameWriter out) {
            out.begin(FrameType.FILE, 0, 0);
            message.accept(out);
            whenGone.run();
        }

        @Override
        public void dropped(CloseReason reason) {
            whenGone.run();
            if (reason.kind() == CloseReason.Kind.UNENCODABLE) { // else both ends would wait for ever
                ManagedConnection.of(connection).giveUp(new CloseReason(CloseReason.Kind.BROKEN, reason.message()));
            }
        }
    }
}
