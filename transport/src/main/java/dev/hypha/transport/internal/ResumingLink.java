package dev.hypha.transport.internal;

import dev.hypha.security.PeerEvidence;
import dev.hypha.transport.CloseReason;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One stream of bytes over a succession of sockets. It keeps what it writes until the peer acknowledges it, and
/// continues on a new socket at the peer's count. [Resumption] finds that socket.
///
/// Until [#keepBytes], it only passes everything on, and ends with its first socket. Used by the event loop, unless
/// [Link] says otherwise.
final class ResumingLink implements Link {

    /// The connection.
    interface Owner extends LinkReader {
        long bytesReceived();

        /// Frames can be written again.
        void writable();
    }

    /// Learns what happens to the sockets.
    interface Listener {
        void socketLost(CloseReason why);

        void resumed();
    }

    /// The first socket, whose event loop serves all later ones.
    private final SocketLink home;
    private final Owner owner;
    private final WrittenBytes written;
    private final Queue<ByteBuf> replay = new ArrayDeque<>();
    /// The ages of the repeated bytes that are still to come.
    private final Queue<ResumePoint.Age> ages = new ArrayDeque<>();
    private @Nullable Socket socket;
    private @Nullable Listener listener;
    private @Nullable Runnable whenDrained;
    private @Nullable PeerEvidence evidence;
    private long resumedNanos;

    private volatile boolean flows = true;
    private volatile boolean closed;

    ResumingLink(SocketLink first, Owner owner, long keptMax) {
        this.home = first;
        this.owner = owner;
        this.written = new WrittenBytes(first, keptMax);
        this.socket = new Socket(first, null, false);
    }

    /// Gets the bytes of the first socket.
    LinkReader firstReader() {
        return Objects.requireNonNull(socket);
    }

    /// Lets the link outlive its sockets. Called at the end of the handshake.
    void keepBytes(Listener breaks) {
        listener = breaks;
        evidence = home.evidence();
        written.beginToKeep();
    }

    void acknowledged(long count) {
        written.acknowledged(count);
    }

    /// For how long the bytes that are being read have waited because of a break.
    long delayNanos() {
        return ages.isEmpty() ? 0 : ages.element().nanos() + System.nanoTime() - resumedNanos;
    }

    // ---- sockets

    /// Ends this link, but not its socket.
    SocketLink surrender() {
        socket = null;
        end(null);
        return home;
    }

    /// Continues on a socket whose handshake is over. Called on the event loop of that socket.
    ///
    /// @param isWanted asked on the event loop of this link
    void continueOn(SocketLink next, boolean dials, Duration timeout, BooleanSupplier isWanted) {
        Socket fresh = new Socket(next, new ResumePoint.Reader(), dials);
        PeerEvidence proof = next.evidence();
        next.handOver(home, fresh, () -> {
            if (closed || !next.isOpen() || !isWanted.getAsBoolean()) {
                next.close();
                return;
            }
            dropSocket(new CloseReason(CloseReason.Kind.BROKEN, "the peer has connected again"));
            socket = fresh;
            evidence = proof;
            schedule(fresh::expire, timeout);
            if (dials) {
                fresh.sendPoint();
            }
        });
    }

    boolean hasSocket() {
        return socket != null;
    }

    /// Closes the socket, if there is one, and waits for the next.
    void dropSocket(CloseReason why) {
        if (socket != null && !closed) {
            detach();
            Objects.requireNonNull(listener).socketLost(why);
        }
    }

    private void detach() {
        written.leaveHome();
        Socket old = socket;
        socket = null;
        flows = false;
        replay.forEach(ByteBuf::release);
        replay.clear();
        if (old != null) {
            old.link.close();
            if (!closed) {
                owner.readComplete(); // the socket no longer reports it
            }
        }
        drained();
    }

    private void drained() {
        Runnable waiting = whenDrained;
        whenDrained = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    private void end(@Nullable Throwable cause) {
        closed = true;
        detach();
        Optional.ofNullable(written.kept()).ifPresent(KeptBytes::release);
        owner.closed(cause);
    }

    /// One of the sockets. What it reports after its replacement is ignored.
    private final class Socket implements LinkReader {
        private static final int SCRATCH_BYTES = 32 << 10;

        final SocketLink link;
        final Runnable whenSent = this::sent;
        private final boolean dials;
        /// Set until the peer's count has arrived.
        private ResumePoint.@Nullable Reader point;
        /// Takes the bytes that cannot go straight to the parser.
        private @Nullable ByteBuf scratch;

        Socket(SocketLink link, ResumePoint.@Nullable Reader point, boolean dials) {
            this.link = link;
            this.point = point;
            this.dials = dials;
        }

        private boolean isCurrent() {
            return equals(socket) && !closed;
        }

        @Override
        public ByteBuf room() {
            if (isCurrent() && point == null && ages.isEmpty()) {
                scratch = null;
                return owner.room();
            }
            scratch = scratch == null ? Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(SCRATCH_BYTES)) : scratch;
            return scratch.clear();
        }

        @Override
        public void received() {
            if (scratch == null) {
                owner.received();
            } else {
                receive(scratch);
            }
        }

        @Override
        public void receive(ByteBuf bytes) {
            try {
                if (isCurrent() && point != null) {
                    Optional.ofNullable(point.read(bytes)).ifPresent(this::resume);
                }
            } catch (ProtocolException e) {
                end(e);
            }
            while (isCurrent() && bytes.isReadable() && !ages.isEmpty()) {
                long ofThisAge = ages.element().end() - owner.bytesReceived();
                if (ofThisAge <= 0) {
                    ages.remove();
                } else {
                    owner.receive(bytes.readSlice((int) Math.min(ofThisAge, bytes.readableBytes())));
                }
            }
            if (isCurrent() && bytes.isReadable()) {
                owner.receive(bytes);
            }
        }

        void sendPoint() {
            KeptBytes bytes = Objects.requireNonNull(written.kept());
            link.write(new ResumePoint(owner.bytesReceived(), bytes.ages(System.nanoTime())).encode());
            var _ = link.flush(() -> {});
        }

        private void resume(ResumePoint peer) {
            point = null;
            Objects.requireNonNull(written.kept()).replay(peer.received(), replay::add);
            acknowledged(peer.received());
            ages.clear();
            ages.addAll(peer.ages());
            resumedNanos = System.nanoTime();
            if (!dials) {
                sendPoint();
            }
            Objects.requireNonNull(listener).resumed();
            sendReplay();
        }

        private void sendReplay() {
            while (isCurrent() && link.isOpen() && !flows) {
                ByteBuf next = replay.poll();
                if (next == null) {
                    flows = true;
                    owner.writable();
                    return;
                }
                link.write(next);
                if (!link.flush(this::sendReplay)) {
                    return;
                }
            }
        }

        private void sent() {
            if (equals(socket) && link.isOpen()) { // else its end follows
                drained();
            }
        }

        void expire() {
            if (isCurrent() && point != null) {
                dropSocket(new CloseReason(CloseReason.Kind.SILENT, "the peer did not answer on the new socket"));
            }
        }

        @Override
        public void readComplete() {
            if (isCurrent()) {
                owner.readComplete();
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            if (!equals(socket)) {
                return;
            }
            if (written.kept() == null
                    || closed
                    || cause instanceof Error) { // an error may have left a frame half handled
                end(cause);
            } else {
                dropSocket(Causes.ofBreak(cause));
            }
        }
    }

    // ---- the link

    @Override
    public void write(ByteBuf bytes) {
        if (!closed && !written.add(bytes)) {
            close();
        }
        if (socket != null && flows) {
            socket.link.write(bytes);
        } else {
            bytes.release();
        }
    }

    @Override
    public boolean flush(Runnable task) {
        Socket present = socket;
        whenDrained = task;
        if (present != null && flows && !(present.link.flush(present.whenSent) && present.link.isOpen())) {
            return false;
        }
        whenDrained = null;
        return true;
    }

    @Override
    public boolean isOpen() {
        return flows && !closed;
    }

    @Override
    public boolean keepsForNextSocket() {
        return socket == null && !closed;
    }

    @Override
    public boolean isFull() {
        return written.isFull();
    }

    @Override
    public void close() {
        closed = true;
        try {
            execute(() -> end(null));
        } catch (RejectedExecutionException e) {
            if (inEventLoop()) { // its last tasks; between two sockets, nothing else would report the end
                end(null);
            } else {
                home.close();
            }
        }
    }

    @Override
    public boolean canWriteNow() {
        return written.canWriteNow();
    }

    @Override
    public int writeNow(ByteBuffer bytes, int from, int to) {
        return written.writeNow(bytes, from, to);
    }

    @Override
    public void release() {
        written.leaveHome();
    }

    @Override
    public PeerEvidence evidence() {
        return evidence == null ? home.evidence() : evidence;
    }

    @Override
    public String address() {
        return home.address();
    }

    @Override
    public boolean inEventLoop() {
        return home.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        home.execute(task);
    }

    @Override
    public void schedule(Runnable task, Duration delay) {
        home.schedule(task, delay);
    }
}
