package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.channels.ChannelLink;
import dev.hypha.core.internal.channels.ChannelOutlets;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FunctionsFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ProgressFrame;
import dev.hypha.core.internal.frames.RoomFrame;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import dev.hypha.transport.OutgoingFrame;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The caller's side of one connection: sends calls, and receives their outcomes.
///
/// A call is added to [#calls] when it is written, by the one thread that may write at that time. It is removed on
/// the event loop.
final class CallerLink implements ChannelLink, FrameHandler {
    private static final Logger LOG = NodeLog.of(CallerLink.class);

    private final NodeParts node;
    private final Connection connection;
    private final Owner owner;
    private final Callee callee;
    private final IncomingResults results;
    private final IdRing<SpawnedCall<?>> calls = new IdRing<>();
    private final ChannelOutlets outlets = new ChannelOutlets();
    private long lastCallId;

    /// The number of calls that were placed here, whether or not they are written yet.
    private final AtomicLong placedCalls = new AtomicLong();
    /// The number of calls that have ended. Only the event loop changes it.
    private volatile long endedCalls;

    private volatile boolean draining;
    /// Whether the callee has answered all calls that it received, and starts no further one.
    private volatile boolean settled;

    private volatile boolean cutOff;

    private volatile boolean retired;
    private volatile boolean parted;
    private volatile boolean closing;
    private volatile boolean closed;
    private volatile @Nullable ValueCodec agreed;

    /// The owner of the connection.
    interface Owner {
        /// The connection is due for renewal: the owner should open a new one.
        void renewalDue(CallerLink link);

        /// The connection is closed.
        void closed(CallerLink link);
    }

    CallerLink(NodeParts node, Connection connection, Owner owner) {
        this.node = node;
        this.connection = connection;
        this.owner = owner;
        this.callee = new Callee(node, connection.peer());
        this.results = new IncomingResults(node, peerId());
    }

    @Override
    public Connection connection() {
        return connection;
    }

    NodeId peerId() {
        return connection.peer().hello().node();
    }

    /// The incarnation of the node at the other end: it identifies one start of its process.
    long incarnation() {
        return connection.peer().hello().incarnation();
    }

    /// Whether the process at the other end has this name and this start time.
    boolean leadsTo(NodeId id, long startedAtMillis) {
        return connection.peer().hello().isProcess(id, startedAtMillis);
    }

    IdRing<SpawnedCall<?>> calls() {
        return calls;
    }

    @Override
    public ChannelOutlets outlets() {
        return outlets;
    }

    /// Whether the callee supports an optional part of the protocol, one of [Features].
    boolean knows(long feature) {
        return (connection.peer().features() & feature) != 0;
    }

    /// What is known about the node at the other end.
    Callee callee() {
        return callee;
    }

    boolean isUsable() {
        return !draining && !closing && !closed;
    }

    /// Notes that the connection has dropped a frame, which it does before it reports its end.
    void closing() {
        closing = true;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isDraining() {
        return draining;
    }

    /// Whether the callee cancels calls because its drain has run out of time. Older nodes do not announce that.
    boolean hasCutOff() {
        return cutOff || (draining && !knows(Features.CUT_OFF));
    }

    // ---- replacing or closing the connection

    /// From now on, new calls use another connection or another node. Calls that were already sent here continue.
    void retire() {
        retired = true;
    }

    /// Whether new calls use another connection or node.
    boolean isRetired() {
        return retired;
    }

    /// Whether no more calls are written here, because [#partIfQuiet] found no unfinished ones.
    boolean isParted() {
        return parted;
    }

    /// Checks whether calls or channels are unfinished, after all frames that were sent before. If there are
    /// none, the connection takes no new ones either: a later call detects this when it is written, and uses
    /// another connection.
    void partIfQuiet() {
        if (isQuiet()) {
            connection.send(new Parting());
        }
    }

    private boolean isQuiet() {
        return calls.isEmpty() && outlets.isEmpty();
    }

    /// Writes nothing. Only its position in the queue matters.
    private final class Parting implements OutgoingFrame {
        @Override
        public void writeTo(FrameWriter out) {
            parted = isQuiet();
        }

        @Override
        public void dropped(CloseReason reason) {
            // the connection is closed, so the check is no longer needed
        }
    }

    /// The approximate number of outstanding calls: both counters change while they are read.
    long outstanding() {
        return placedCalls.get() - endedCalls;
    }

    /// Counts a call from now on, because a loop places many before the first is written.
    void placed() {
        placedCalls.incrementAndGet();
    }

    /// Stops counting a call that is not written after all.
    void notSent() {
        placedCalls.decrementAndGet();
    }

    // ---- called while writing, by the thread that has the right to write

    long nextCallId() {
        return ++lastCallId;
    }

    void register(long id, SpawnedCall<?> call) {
        calls.put(id, call);
    }

    void sendCancel(long callId) {
        connection.send(new ControlFrame(FrameType.CANCEL, 0, callId));
    }

    /// Takes a waiting call back. The callee cannot start it, because it receives no PROCEED.
    void takeBack(long callId) {
        connection.send(new ControlFrame(FrameType.CANCEL, ControlFlags.CANCEL_TAKES_BACK, callId));
    }

    // ---- called by the event loop

    @Override
    public void onFrame(IncomingFrame frame) {
        switch (frame.type()) {
            case FrameType.OUTCOME -> onOutcome(frame);
            case FrameType.QUEUED -> onQueued(frame);
            case FrameType.STARTED -> onStarted(frame);
            case FrameType.PROGRESS -> {
                @Nullable SpawnedCall<?> call = calls.get(frame.id());
                if (call != null) {
                    call.progressed(ProgressFrame.read(frame.body()));
                }
            }
            case FrameType.CHECKPOINT -> onCheckpoint(frame);
            case FrameType.GOAWAY -> {
                draining = true;
                if ((frame.flags() & ControlFlags.GOAWAY_SETTLED) != 0) {
                    settled = true;
                }
                if ((frame.flags() & ControlFlags.GOAWAY_CUTS_OFF) != 0) {
                    cutOff = true;
                }
                node.peers().changed();
            }
            case FrameType.FORMS -> agreed = node.agreements().accept(frame.body());
            case FrameType.GOSSIP -> node.gossip().received(connection, frame.body());
            case FrameType.MESSAGE -> node.services().received(connection, frame);
            case FrameType.FACTS -> {
                callee.reported(FactsFrame.read(frame.body()));
                node.peers().changed();
            }
            case FrameType.FUNCTIONS -> {
                callee.reported(FunctionsFrame.read(frame.body()));
                node.peers().changed();
            }
            case FrameType.UNIT -> {
                UnitFrame change = UnitFrame.read(frame.flags(), frame.body());
                callee.units().apply(change);
                if (change instanceof UnitFrame.Complete) {
                    node.peers().destinations().lookAgain(); // each connection brings one, which changes no view
                } else {
                    node.peers().changed();
                }
            }
            case FrameType.ROOM -> onRoom(frame);
            case FrameType.CHANNEL_CREDIT, FrameType.CHANNEL_CLOSE -> outlets.onFrame(frame);
            default -> throw new WireException("HYP-WIRE-001 a callee must not send frames of type " + frame.type());
        }
    }

    private void onQueued(IncomingFrame frame) {
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call == null) {
            return;
        }
        if ((frame.flags() & ControlFlags.QUEUED_FOR_PROCESSOR) == 0) {
            if ((frame.flags() & ControlFlags.QUEUED_AGAIN) == 0 ? call.queuedThere() : call.queuedAgainThere()) {
                node.peers().moves().queuedThere(call, this);
            }
        } else if (call.queuedAgainThere()) {
            node.balancing().queued(call, this);
        }
    }

    private void onRoom(IncomingFrame frame) {
        if ((frame.flags() & ControlFlags.ROOM_PROCESSOR) != 0) {
            node.balancing().idle(this);
        } else if ((frame.flags() & (ControlFlags.ROOM_STUCK | ControlFlags.ROOM_RECOVERED)) != 0) {
            callee.reportedStuck((frame.flags() & ControlFlags.ROOM_STUCK) != 0);
            node.peers().changed();
        } else {
            callee.rooms().of(RoomFrame.read(frame.body()).resources()).freed();
            node.peers().moves().lookSoon();
        }
    }

    /// Keeps the encoded checkpoint: only the node that continues the task must be able to decode it.
    private void onCheckpoint(IncomingFrame frame) {
        Checkpoint checkpoint = Checkpoint.read(frame.body());
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call != null) {
            call.checkpointed(checkpoint, this);
        }
        connection.consumed(frame.size());
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // the event loop is the only writer
    private void onOutcome(IncomingFrame frame) {
        long size = frame.size();
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call != null) {
            endedCalls++;
            if (frame.flags() != OutcomeFrame.SUCCESS) {
                Failure failure = OutcomeFrame.readFailure(frame.flags(), frame.body());
                if (failure instanceof Failure.Rejected && frame.body().remaining() > 0) {
                    call.extras().fitsLater = true;
                }
                calls.remove(frame.id(), call);
                call.attemptFailed(failure, this);
            } else if (IncomingResults.readsInline(call, frame)) {
                calls.remove(frame.id(), call);
                results.read(call, frame.body());
            } else {
                RetainedBody body = frame.retain(); // first: if memory is short, the call ends with the connection
                calls.remove(frame.id(), call);
                results.readLater(call, body, size);
            }
        } else if (frame.id() <= lastCallId) {
            endedCalls++; // the call timed out here
        } else {
            throw new WireException("HYP-WIRE-001 an OUTCOME for call " + frame.id() + ", which was never made");
        }
        connection.consumed(size);
    }

    /// Fails a call for whose result there was no buffer.
    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // the event loop is the only writer
    public void onSkipped(long id, long size) {
        endedCalls++;
        @Nullable SpawnedCall<?> call = calls.get(id);
        if (call != null) {
            calls.remove(id, call);
            call.fail(OutcomeFrame.unreadableResult(
                    call.call().function(), new OutOfMemoryError("no direct buffer for " + size + " bytes")));
        }
        connection.consumed(size);
    }

    @Override
    public void onReadComplete() {
        results.startAll();
    }

    private void onStarted(IncomingFrame frame) {
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        // from here on, losing the node means that the call may have run
        boolean goesOn = call != null && call.startedThere();
        if ((frame.flags() & ControlFlags.STARTED_AWAITS_PROCEED) == 0) {
            return;
        }
        if (call != null && goesOn) {
            node.balancing().stopsWaiting(call);
            connection.send(new ControlFrame(FrameType.PROCEED, 0, frame.id()));
        } else if (call == null) {
            sendCancel(frame.id());
        } else {
            takeBack(frame.id());
        }
    }

    /// Ends the calls of a node that was declared dead. This happens immediately, as with a lost connection, even
    /// if the connection hangs.
    void giveUp(CloseReason reason) {
        end(reason);
        connection.close(reason);
    }

    @Override
    public void onRenewalDue() {
        owner.renewalDue(this);
    }

    @Override
    public void onClosed(CloseReason reason) {
        ErrorGuard.untilMemory(results::startAll); // those of a read that broke off
        end(reason);
    }

    /// A peer that closes the connection before it has sent all outcomes did not leave normally.
    private boolean isGoodbye(CloseReason reason) {
        return reason.kind() == CloseReason.Kind.REMOTE && calls.isEmpty();
    }

    private void end(CloseReason reason) {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        if (parted) {
            LOG.debug("node {} has closed a connection to {} on which nothing was left", node.id(), peerId());
        } else if (draining || isGoodbye(reason)) {
            LOG.info("node {} sees {} leave: {}", node.id(), peerId(), reason);
        } else if (!node.departure().isClosed() && reason.kind() != CloseReason.Kind.LOCAL) {
            LOG.warn("node {} lost its connection to {}: {}", node.id(), peerId(), reason);
        }
        if (!parted
                && !draining
                && reason.kind() != CloseReason.Kind.REMOTE
                && connection.peer().hello().runsCalls()) {
            node.peers().witnesses().lost(peerId());
        }
        node.events().connectionClosed(connection, true);
        node.gossip().closed(connection);
        node.services().closed(connection);
        node.balancing().closed(this);
        owner.closed(this);
        outlets.onClosed(reason);
        ErrorGuard.untilMemory(() -> passOnCalls(reason));
    }

    private void passOnCalls(CloseReason reason) {
        for (SpawnedCall<?> call : calls.all()) {
            if (!(call.isDetached() && node.peers().undecided().takes(call, this, reason))) {
                call.attemptFailed(unanswered(call, reason), this);
            }
        }
    }

    /// The failure of an attempt that has no outcome when the connection ends. A callee that closes the connection in
    /// good order has sent all outcomes before that.
    private Failure unanswered(SpawnedCall<?> call, CloseReason reason) {
        if (call.isQueuedThere()) {
            return new Failure.NotStarted("node " + peerId() + " was lost while the call waited in its queue");
        }
        if (settled && reason.kind() == CloseReason.Kind.REMOTE) {
            return new Failure.NotStarted("node " + peerId() + " left before the call arrived");
        }
        if (hasLeftUnsettled(reason) && mayMove(call)) {
            return new Failure.Moved(peerId());
        }
        return new Failure.Lost(peerId());
    }

    /// Whether a node of the first release has ended its drain. It cannot report that a call arrived too late.
    private boolean hasLeftUnsettled(CloseReason reason) {
        return draining && reason.kind() == CloseReason.Kind.REMOTE && !knows(Features.OFFERS);
    }

    private static boolean mayMove(SpawnedCall<?> call) {
        return call.call().function().traits().idempotent()
                && call.call().placement().rules().node().isEmpty();
    }

    /// The codec of the [Agreements], once the peer has made its offer.
    @Nullable
    ValueCodec agreed() {
        return agreed;
    }
}
