package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.PeerInfo;
import dev.hypha.transport.TransportException.Code;
import dev.hypha.transport.internal.FrameConnection.State;
import org.jspecify.annotations.Nullable;

/// Passes what the upkeep and the resumption of a connection find to its handler and its parts.
record ConnectionEvents(FrameConnection connection, Setup setup, Liveness liveness, WriteQueue writes)
        implements ConnectionUpkeep.Subject, Resumption.Subject {
    @Override
    public void interrupted(CloseReason why) {
        connection.traffic().interrupted();
        FrameHandler handler = connection.handler();
        if (handler != null && !connection.ending().hasBegun()) {
            handler.onInterrupted(why);
        }
    }

    @Override
    public void resumed() {
        connection.traffic().resumed();
        liveness.resumed();
        FrameHandler handler = connection.handler();
        if (handler != null) {
            handler.onResumed();
        }
    }

    @Override
    public void end(CloseReason why) {
        connection.ending().end(why);
    }

    @Override
    public @Nullable PeerInfo openPeer() {
        return connection.state() == State.OPEN ? connection.peer() : null;
    }

    @Override
    public void expel(@Nullable String why) {
        connection.ending().fail(CloseReason.Kind.NOT_AUTHENTICATED, Code.NOT_AUTHENTICATED, why);
    }

    @Override
    public void renew() {
        FrameHandler open = connection.handler();
        if (setup.accepts()) {
            writes.add(ControlLaneFrame.signal(FrameType.RENEW, 0));
        } else if (open != null) {
            open.onRenewalDue();
        }
    }
}
