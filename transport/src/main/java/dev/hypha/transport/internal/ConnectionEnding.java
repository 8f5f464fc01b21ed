package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.TransportException;
import dev.hypha.transport.TransportException.Code;
import dev.hypha.transport.internal.FrameConnection.State;
import hypha.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Ends a [FrameConnection] by a farewell or after a broken link, and keeps the first reason. Used by the
/// event loop, unless a method says otherwise.
final class ConnectionEnding {
    private static final Logger LOG = NodeLog.of(FrameConnection.class);

    private final FrameConnection connection;
    private final Link link;
    private final Setup setup;
    private final FrameParser parser;
    private final WriteQueue writes;
    private @Nullable CloseReason reason;
    private @Nullable TransportException failure;

    ConnectionEnding(FrameConnection connection, Link link, Setup setup, FrameParser parser, WriteQueue writes) {
        this.connection = connection;
        this.link = link;
        this.setup = setup;
        this.parser = parser;
        this.writes = writes;
    }

    boolean hasBegun() {
        return reason != null;
    }

    /// Says goodbye after the frames that wait. Called from any thread.
    void close(CloseReason why) {
        if (setup.session().resumes()) {
            return; // it ends with its handshake, and the connection that it continues may need it
        }
        try {
            link.execute(() -> {
                if (reason == null) {
                    reason = why;
                }
                Resumption resumption = connection.resumption();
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

    void giveUp(CloseReason why) {
        Resumption resumption = connection.resumption();
        if (resumption != null) {
            resumption.giveUp(why.message()); // first, as the way in which the socket has ended tells more
        }
        fail(
                why.kind(),
                why.kind() == CloseReason.Kind.DECLARED_DEAD ? Code.DECLARED_DEAD : Code.SILENT,
                why.message());
    }

    /// Handles a TLS failure before the handshake of the protocol. Passes the reason to the thread that waits for
    /// the connection.
    void tlsFailed(@Nullable Throwable cause) {
        if (connection.state() == State.GREETING && failure == null) {
            if (cause instanceof SslHandshakeTimeoutException) {
                expireHandshake();
                return;
            }
            TlsFailure why = TlsFailure.explain(cause);
            failure = why.asException(setup.endpoint(), cause);
            reason = new CloseReason(CloseReason.Kind.NOT_AUTHENTICATED, why.text());
        }
    }

    void onFarewell(Handshake.Farewell farewell) {
        CloseReason why = farewell.asReason();
        if (connection.resumption() == null || connection.state() == State.CLOSING) {
            end(why);
        } else {
            fail(why.kind(), Code.GOODBYE, why.message()); // without an answer, the peer would take the end for a break
        }
    }

    void refuse(ProtocolException e) {
        String message = String.valueOf(e.getMessage());
        if (e.isFromPeer()) {
            failure = TransportException.byPeer(e.code(), setup.endpoint(), message, null);
            end(new CloseReason(CloseReason.Kind.REMOTE, message));
        } else {
            fail(CloseReason.Kind.PROTOCOL_ERROR, e.code(), message);
        }
    }

    void silent() {
        CloseReason why = new CloseReason(CloseReason.Kind.SILENT, "the peer was silent, and did not answer pings");
        if (!connection.controls().interrupt(why)) {
            giveUp(why);
        }
    }

    void fail(CloseReason.Kind kind, Code code, @Nullable String message) {
        String text = String.valueOf(message);
        if (failure == null && connection.handler() == null) {
            failure = new TransportException(code, setup.endpoint(), text, null);
        }
        if (reason == null) {
            reason = new CloseReason(kind, text);
        }
        farewell(
                connection.state() == State.GREETING && setup.accepts() ? FrameType.REFUSED : FrameType.CLOSE,
                code,
                text);
    }

    /// Sends a last frame, before all frames that wait, and closes the connection.
    private void farewell(byte type, Code code, String message) {
        parser.stop();
        if (connection.state() == State.CLOSED) {
            return;
        }
        connection.beginToClose();
        if (!setup.session().resumes()) { // else the peer may expect a count, and no frame
            writes.add(new ControlLaneFrame(out -> new Handshake.Farewell(code, message).write(out, type)));
        }
        link.execute(link::close);
    }

    void end(CloseReason why) {
        parser.stop();
        if (reason == null) {
            reason = why;
        }
        link.close();
    }

    void expireHandshake() {
        if (connection.state() == State.GREETING) {
            long millis = setup.options().handshakeTimeout().toMillis();
            String message = setup.accepts()
                    ? "no handshake within " + millis + " ms"
                    : "something takes connections there, and has said nothing of Hypha's protocol within " + millis
                            + " ms: another program has the port, or the node hangs; see whose port it is (ss -ltnp)";
            fail(CloseReason.Kind.SILENT, Code.HANDSHAKE_TIMEOUT, message);
        }
    }

    void handlerFailed(RuntimeException e) {
        LOG.error("a handler of {} failed", link.address(), e);
        fail(CloseReason.Kind.BROKEN, Code.PROTOCOL_ERROR, "a handler failed: " + e);
    }

    /// Returns why the connection has ended.
    CloseReason linkClosed(@Nullable Throwable cause) {
        if (reason == null) {
            reason = Causes.ofBreak(cause);
        }
        return reason;
    }

    /// Tells the handler of the end, or else the thread that waits for the handshake.
    void report() {
        CloseReason why = reason == null ? new CloseReason(CloseReason.Kind.LOCAL, "the transport is closed") : reason;
        FrameHandler last = connection.handler();
        if (last == null) {
            TransportException known = failure;
            connection
                    .opening()
                    .completeExceptionally(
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

    /// The last frame of a connection that the node closes. The peer reads it and closes the link, for which it
    /// has some time.
    private final class Goodbye implements Outbox.LastFrame {
        private final CloseReason why;

        Goodbye(CloseReason why) {
            this.why = why;
        }

        @Override
        public void writeTo(FrameWriter out) {
            Handshake.Farewell.of(why).write(out, FrameType.CLOSE);
        }

        @Override
        public void dropped(CloseReason reason) {}

        @Override
        public void written() {
            if (connection.state() == State.OPEN) {
                connection.beginToClose();
            }
        }
    }
}
