package dev.hypha.transport.internal;

import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.PeerInfo;
import dev.hypha.transport.TransportException;
import dev.hypha.transport.TransportException.Code;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import hypha.shaded.io.netty.buffer.Unpooled;
import hypha.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One connection from beginning to end: the handshake, the exchange of frames, and the end by a farewell of one side
/// or a broken link.
///
/// The link calls [#opened], and then reports to the [#reader]. A socket that resumes a connection gets one of these
/// only for its handshake.
final class FrameConnection implements Connection, FrameParser.Sink, ResumingLink.Owner {
    private static final Logger LOG = NodeLog.of(FrameConnection.class);

    /// Acknowledgements come in smaller steps, so that a writer need not wait for their timer.
    private static final long KEPT_BYTES_MIN = 1 << 20;

    private enum State {
        GREETING,
        OPEN,
        CLOSING,
        CLOSED
    }

    private final Link link;
    private final LinkReader reader;
    private final Acknowledgements acknowledgements;
    private final Setup setup;
    private final ByteBufAllocator memory = BufferPool.SHARED;
    private final SendCredit sendCredit = new SendCredit();
    private final ReceiveCredit receiveCredit;
    private final Traffic traffic = new Traffic();
    private final BatchWriter writer;
    private final WriteQueue writes;
    private final FrameParser parser;
    private final Liveness liveness;
    private final Greeting greeting;
    private final ConnectionUpkeep upkeep;
    private final OutgoingFrame creditFrame;
    private final CompletableFuture<Connection> opening = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // Used only by the event loop, except the data of the peer, which are set before other threads can access this
    // object.
    private State state = State.GREETING;
    private @Nullable PeerInfo peer;
    private @Nullable FrameHandler handler;
    private @Nullable CloseReason reason;
    private @Nullable TransportException failure;
    private @Nullable Resumption resumption;
    private ByteBuf room = Unpooled.EMPTY_BUFFER;
    private ManagedConnection controls;
    private int roomFrom;
    private int framesRead;
    /// Set if this socket continues another connection.
    private @Nullable Runnable handOver;

    FrameConnection(Link first, Setup setup) {
        this.link = setup.session().graceMillis() > 0 && first instanceof SocketLink socket
                ? new ResumingLink(
                        socket, this, Math.max(KEPT_BYTES_MIN, setup.options().windowBytes()))
                : first;
        this.reader = link instanceof ResumingLink resuming ? resuming.firstReader() : this;
        this.setup = setup;
        this.receiveCredit = new ReceiveCredit(setup.options().windowBytes());
        this.writer = new BatchWriter(memory, setup.values(), setup.options().chunkBytes());
        this.writes = new WriteQueue(link, writer, sendCredit, setup.options(), traffic, this::finished);
        this.creditFrame = new ControlLaneFrame(out -> {
            long bytes = receiveCredit.take();
            if (bytes > 0) { // otherwise the previous frame has already included the credit
                out.begin(FrameType.CREDIT, 0, 0);
                out.writeLong(bytes);
            }
        });
        this.acknowledgements = new Acknowledgements(link, writes::add);
        this.greeting = new Greeting(setup, link, writes::add);
        this.parser = new FrameParser(memory, setup.values(), setup.options().messageBytesMax(), traffic, this);
        this.liveness = new Liveness(link, setup.options(), this::ping, this::silent);
        this.upkeep = new ConnectionUpkeep(link, setup, new Subject());
        this.controls = newControls();
    }

    /// Completed when the handshake is over.
    CompletableFuture<Connection> opening() {
        return opening;
    }

    Traffic traffic() {
        return traffic;
    }

    /// Completed when the connection has ended.
    CompletableFuture<Void> ended() {
        return ended;
    }

    ConnectionUpkeep upkeep() {
        return upkeep;
    }

    // Calls from the link.

    LinkReader reader() {
        return reader;
    }

    void opened() {
        greeting.start();
        link.schedule(this::expireHandshake, setup.options().handshakeTimeout());
    }

    @Override
    public ByteBuf room() {
        room = parser.room();
        roomFrom = room.writerIndex();
        return room;
    }

    @Override
    public void received() {
        parse(null);
    }

    @Override
    public void receive(ByteBuf bytes) {
        parse(bytes);
    }

    @Override
    public long bytesReceived() {
        return acknowledgements.received();
    }

    @Override
    public void writable() {
        writes.turn();
    }

    private void parse(@Nullable ByteBuf bytes) {
        liveness.heard();
        writes.readStarted();
        acknowledgements.count(bytes == null ? room.writerIndex() - roomFrom : bytes.readableBytes());
        try {
            if (bytes == null) {
                parser.parse();
            } else {
                parser.receive(bytes);
            }
        } catch (ProtocolException e) {
            refuse(e);
        } catch (WireException e) {
            fail(CloseReason.Kind.PROTOCOL_ERROR, Code.PROTOCOL_ERROR, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("a handler of {} failed", link.address(), e);
            fail(CloseReason.Kind.BROKEN, Code.PROTOCOL_ERROR, "a handler failed: " + e);
        }
    }

    @Override
    public void readComplete() {
        FrameHandler open = handler;
        if (open != null && state == State.OPEN && framesRead > 0) {
            try {
                open.onReadComplete();
            } catch (RuntimeException e) {
                LOG.error("a handler of {} failed", link.address(), e);
                fail(CloseReason.Kind.BROKEN, Code.PROTOCOL_ERROR, "a handler failed: " + e);
            }
        }
        int frames = framesRead;
        framesRead = 0;
        releaseBuffersIfQuiet();
        writes.readComplete(frames);
        if (handOver != null && state != State.CLOSED) {
            handOver.run(); // only now, when WELCOME is written
        }
    }

    /// A node has connections to all others, and most of them are quiet. Their buffers would take 0.6 MB for each peer.
    private void releaseBuffersIfQuiet() {
        boolean quiet = liveness.isQuiet();
        writer.keepBuffer(!quiet);
        if (quiet) {
            parser.releaseIfEmpty();
        }
    }

    /// Handles a TLS failure before the handshake of the protocol. Passes the reason to the thread that waits for
    /// the connection.
    void tlsFailed(@Nullable Throwable cause) {
        if (state == State.GREETING && failure == null) {
            if (cause instanceof SslHandshakeTimeoutException) {
                expireHandshake();
                return;
            }
            TlsFailure why = TlsFailure.explain(cause);
            failure = why.asException(setup.endpoint(), cause);
            reason = new CloseReason(CloseReason.Kind.NOT_AUTHENTICATED, why.text());
        }
    }

    @Override
    public void closed(@Nullable Throwable cause) {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            liveness.stop();
            if (resumption != null) {
                resumption.stop();
            }
            parser.close();
            if (reason == null) {
                reason = Causes.ofBreak(cause);
            }
            writes.closed(reason);
        }
    }

    /// Called when every frame has been written or dropped.
    private void finished() {
        link.release();
        ended.complete(null);
        CloseReason why = reason == null ? new CloseReason(CloseReason.Kind.LOCAL, "the transport is closed") : reason;
        greeting.end();
        FrameHandler last = handler;
        if (last == null) {
            TransportException known = failure;
            opening.completeExceptionally(
                    known != null
                            ? known
                            : new TransportException(Code.UNREACHABLE, setup.endpoint(), why.message(), null));
            return;
        }
        try {
            last.onClosed(why);
        } catch (RuntimeException e) {
            LOG.error("a handler of {} failed", link.address(), e);
        }
    }

    // Frames.

    @Override
    public void onDataStarted(long size) {
        if (receiveCredit.received(size)) {
            writes.add(creditFrame);
        }
    }

    @Override
    public void onFrame(ArrivedFrame frame) {
        framesRead++;
        switch (state) {
            case GREETING -> open(greeting.onFrame(frame));
            case OPEN, CLOSING -> onOpenFrame(frame);
            case CLOSED -> parser.stop();
        }
    }

    @Override
    public boolean acceptsLarge(byte type, long id, long size) {
        FrameHandler open = handler;
        return state == State.OPEN && open != null && open.acceptsLarge(type, id, size);
    }

    @Override
    public void onSkipped(long id, long size) {
        framesRead++;
        FrameHandler open = handler;
        if (state == State.OPEN && open != null) {
            open.onSkipped(id, size);
        }
    }

    private void open(Greeting.Agreed agreed) {
        peer = agreed.peer();
        if (link instanceof ResumingLink resuming && agreed.session().graceMillis() > 0) {
            Resumption resumed = agreed.resumed();
            if (resumed != null) {
                parser.stop();
                handOver = () -> {
                    opening.complete(this);
                    resumed.continueOn(resuming.surrender(), agreed.session().socket());
                };
                return;
            }
            resumption = new Resumption(resuming, setup, agreed.peer(), agreed.session(), new Subject());
            resumption.start();
            controls = newControls();
        }
        acknowledgements.start(agreed.peer(), resumption != null);
        parser.authenticated();
        writer.messageBytesMax(agreed.offer().messageBytesMax());
        sendCredit.grant(agreed.offer().windowBytes());
        state = State.OPEN;
        liveness.start();
        upkeep.opened();
        handler = setup.handlers().create(this);
        opening.complete(this);
    }

    private void onOpenFrame(ArrivedFrame frame) {
        switch (frame.type()) {
            case FrameType.PING -> writes.add(ControlLaneFrame.signal(FrameType.PONG, frame.id()));
            case FrameType.PONG -> liveness.answered(frame.id());
            case FrameType.ACK -> {
                acknowledgements.bulkMoves();
                if (link instanceof ResumingLink resuming) {
                    resuming.acknowledged(frame.id());
                }
            }
            case FrameType.CREDIT -> {
                sendCredit.grant(frame.body().readLong());
                writes.turn();
            }
            case FrameType.CLOSE -> onFarewell(Handshake.Farewell.read(frame.body()));
            case FrameType.RENEW -> {
                if (setup.accepts()) {
                    throw new ProtocolException("RENEW from the side that dialled");
                }
                upkeep.renew();
            }
            case FrameType.HELLO, FrameType.WELCOME, FrameType.REFUSED ->
                throw new ProtocolException("a frame of type " + frame.type() + " after the handshake");
            default -> {
                FrameHandler open = handler;
                if (state == State.OPEN && open != null) {
                    open.onFrame(frame);
                }
            }
        }
    }

    // The end.

    private void onFarewell(Handshake.Farewell farewell) {
        CloseReason why = farewell.asReason();
        if (resumption == null || state == State.CLOSING) {
            end(why);
        } else {
            fail(why.kind(), Code.GOODBYE, why.message()); // without an answer, the peer would take the end for a break
        }
    }

    private void refuse(ProtocolException e) {
        String message = String.valueOf(e.getMessage());
        if (e.isFromPeer()) {
            failure = TransportException.byPeer(e.code(), setup.endpoint(), message, null);
            end(new CloseReason(CloseReason.Kind.REMOTE, message));
        } else {
            fail(CloseReason.Kind.PROTOCOL_ERROR, e.code(), message);
        }
    }

    private void silent() {
        CloseReason why = new CloseReason(CloseReason.Kind.SILENT, "the peer was silent, and did not answer pings");
        if (!controls.interrupt(why)) {
            giveUp(why);
        }
    }

    private void fail(CloseReason.Kind kind, Code code, @Nullable String message) {
        String text = String.valueOf(message);
        if (failure == null && handler == null) {
            failure = new TransportException(code, setup.endpoint(), text, null);
        }
        if (reason == null) {
            reason = new CloseReason(kind, text);
        }
        farewell(state == State.GREETING && setup.accepts() ? FrameType.REFUSED : FrameType.CLOSE, code, text);
    }

    /// Sends a last frame, before all frames that wait, and closes the connection.
    private void farewell(byte type, Code code, String message) {
        parser.stop();
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSING;
        if (!setup.session().resumes()) { // else the peer may expect a count, and no frame
            writes.add(new ControlLaneFrame(out -> new Handshake.Farewell(code, message).write(out, type)));
        }
        link.execute(link::close);
    }

    private void end(CloseReason why) {
        parser.stop();
        if (reason == null) {
            reason = why;
        }
        link.close();
    }

    private void expireHandshake() {
        if (state == State.GREETING) {
            long millis = setup.options().handshakeTimeout().toMillis();
            String message = setup.accepts()
                    ? "no handshake within " + millis + " ms"
                    : "something takes connections there, and has said nothing of Hypha's protocol within " + millis
                            + " ms: another program has the port, or the node hangs; see whose port it is (ss -ltnp)";
            fail(CloseReason.Kind.SILENT, Code.HANDSHAKE_TIMEOUT, message);
        }
    }

    private void ping(long id) {
        writes.add(ControlLaneFrame.signal(FrameType.PING, id));
    }

    // Calls from the node.

    @Override
    public PeerInfo peer() {
        PeerInfo known = peer;
        if (known == null) {
            throw new IllegalStateException("the handshake is not over");
        }
        return known;
    }

    @Override
    public void send(OutgoingFrame frame) {
        boolean usesRoom = !frame.control();
        writes.add(frame);
        if (usesRoom) {
            writes.awaitRoom();
        }
    }

    @Override
    public void consumed(long bytes) {
        if (bytes > 0 && receiveCredit.consumed(bytes)) {
            writes.add(creditFrame);
        }
    }

    @Override
    public OutgoingBody newBody() {
        return new PooledBody(memory, setup.values(), setup.options().messageBytesMax());
    }

    @Override
    public void close(CloseReason why) {
        if (setup.session().resumes()) {
            return; // it ends with its handshake, and the connection that it continues may need it
        }
        try {
            link.execute(() -> {
                if (reason == null) {
                    reason = why;
                }
                if (resumption != null) {
                    resumption.closing();
                }
            });
            link.schedule(link::close, setup.options().closeTimeout());
        } catch (RejectedExecutionException e) {
            LOG.debug("closed already", e);
        }
        writes.add(new Goodbye(why));
    }

    private void giveUp(CloseReason why) {
        if (resumption != null) {
            resumption.giveUp(why.message()); // first, as the way in which the socket has ended tells more
        }
        fail(
                why.kind(),
                why.kind() == CloseReason.Kind.DECLARED_DEAD ? Code.DECLARED_DEAD : Code.SILENT,
                why.message());
    }

    ManagedConnection controls() {
        return controls;
    }

    private ManagedConnection newControls() {
        return new ConnectionControls(
                link,
                setup.options(),
                writes,
                receiveCredit,
                liveness,
                acknowledgements,
                traffic,
                resumption,
                this::giveUp);
    }

    /// Breaks the link without a farewell; the peer does not learn the reason.
    void abort(CloseReason why) {
        controls.onLoop(() -> end(why));
    }

    @Override
    public boolean inEventLoop() {
        return link.inEventLoop();
    }

    @Override
    public String toString() {
        return "Connection[" + (peer == null ? link.address() : peer.hello().node() + " at " + peer.address()) + "]";
    }

    /// This connection, as seen by its upkeep and its resumption.
    private final class Subject implements ConnectionUpkeep.Subject, Resumption.Subject {
        @Override
        public void interrupted(CloseReason why) {
            traffic.interrupted();
            if (handler != null && reason == null) {
                handler.onInterrupted(why);
            }
        }

        @Override
        public void resumed() {
            traffic.resumed();
            liveness.resumed();
            if (handler != null) {
                handler.onResumed();
            }
        }

        @Override
        public void end(CloseReason why) {
            FrameConnection.this.end(why);
        }

        @Override
        public @Nullable PeerInfo openPeer() {
            return state == State.OPEN ? peer : null;
        }

        @Override
        public void expel(@Nullable String why) {
            fail(CloseReason.Kind.NOT_AUTHENTICATED, Code.NOT_AUTHENTICATED, why);
        }

        @Override
        public void renew() {
            FrameHandler open = handler;
            if (setup.accepts()) {
                writes.add(ControlLaneFrame.signal(FrameType.RENEW, 0));
            } else if (open != null) {
                open.onRenewalDue();
            }
        }
    }

    /// The last frame of a connection that the node closes. The peer closes the link after reading it, for which it
    /// has some time.
    private final class Goodbye implements Outbox.LastFrame {
        private final CloseReason why;

        Goodbye(CloseReason why) {
            this.why = why;
        }

        @Override
        public void writeTo(FrameWriter out) {
            Code code = switch (why.kind()) {
                case DECLARED_DEAD -> Code.DECLARED_DEAD;
                case PROTOCOL_ERROR -> Code.PROTOCOL_ERROR;
                default -> Code.GOODBYE;
            };
            new Handshake.Farewell(code, why.message()).write(out, FrameType.CLOSE);
        }

        @Override
        public void dropped(CloseReason reason) {}

        @Override
        public void written() {
            if (state == State.OPEN) {
                state = State.CLOSING;
            }
        }
    }
}
