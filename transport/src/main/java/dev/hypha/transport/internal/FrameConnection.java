package dev.hypha.transport.internal;

import dev.hypha.spi.WireException;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.PeerInfo;
import dev.hypha.transport.TransportException.Code;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One connection from beginning to end: it joins the parts, and passes each frame that arrives to one of them or
/// to the handler. [Greeting] has the handshake, and [ConnectionEnding] the ways to end.
///
/// The link calls [#opened], and then reports to the [#reader]. A socket that resumes a connection gets one of these
/// only for its handshake.
final class FrameConnection implements Connection, FrameParser.Sink, ResumingLink.Owner {
    /// Acknowledgements come in smaller steps, so that a writer need not wait for their timer.
    private static final long KEPT_BYTES_MIN = 1 << 20;

    enum State {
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
    private final ConnectionEnding ending;
    private final ConnectionEvents events;
    private final ConnectionUpkeep upkeep;
    private final OutgoingFrame creditFrame;
    private final CompletableFuture<Connection> opening = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // Used only by the event loop, except the data of the peer, which are set before other threads can access this
    // object.
    private State state = State.GREETING;
    private @Nullable PeerInfo peer;
    private @Nullable FrameHandler handler;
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
        this.creditFrame = new ControlLaneFrame(receiveCredit::writeFrame);
        this.acknowledgements = new Acknowledgements(link, writes::add);
        this.greeting = new Greeting(setup, link, writes::add);
        this.parser = new FrameParser(memory, setup.values(), setup.options().messageBytesMax(), traffic, this);
        this.ending = new ConnectionEnding(this, link, setup, parser, writes);
        this.liveness = new Liveness(
                link, setup.options(), id -> writes.add(ControlLaneFrame.signal(FrameType.PING, id)), ending::silent);
        this.events = new ConnectionEvents(this, setup, liveness, writes);
        this.upkeep = new ConnectionUpkeep(link, setup, events);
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

    ConnectionEnding ending() {
        return ending;
    }

    State state() {
        return state;
    }

    @Nullable
    FrameHandler handler() {
        return handler;
    }

    @Nullable
    Resumption resumption() {
        return resumption;
    }

    /// From now on, the handler gets no frames.
    void beginToClose() {
        state = State.CLOSING;
    }

    // Calls from the link.

    LinkReader reader() {
        return reader;
    }

    void opened() {
        greeting.start();
        link.schedule(ending::expireHandshake, setup.options().handshakeTimeout());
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
            ending.refuse(e);
        } catch (WireException e) {
            ending.fail(CloseReason.Kind.PROTOCOL_ERROR, Code.PROTOCOL_ERROR, e.getMessage());
        } catch (RuntimeException e) {
            ending.handlerFailed(e);
        }
    }

    @Override
    public void readComplete() {
        FrameHandler open = handler;
        if (open != null && state == State.OPEN && framesRead > 0) {
            try {
                open.onReadComplete();
            } catch (RuntimeException e) {
                ending.handlerFailed(e);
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

    @Override
    public void closed(@Nullable Throwable cause) {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            liveness.stop();
            if (resumption != null) {
                resumption.stop();
            }
            parser.close();
            writes.closed(ending.linkClosed(cause));
        }
    }

    /// Called when every frame has been written or dropped.
    private void finished() {
        link.release();
        ended.complete(null);
        greeting.end();
        ending.report();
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
            resumption = new Resumption(resuming, setup, agreed.peer(), agreed.session(), events);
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
            case FrameType.CLOSE -> ending.onFarewell(Handshake.Farewell.read(frame.body()));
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
        ending.close(why);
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
                ending::giveUp);
    }

    /// Breaks the link without a farewell; the peer does not learn the reason.
    void abort(CloseReason why) {
        controls.onLoop(() -> ending.end(why));
    }

    @Override
    public boolean inEventLoop() {
        return link.inEventLoop();
    }

    @Override
    public String toString() {
        return "Connection[" + (peer == null ? link.address() : peer.hello().node() + " at " + peer.address()) + "]";
    }
}
