package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.channels.ChannelLink;
import dev.hypha.core.internal.channels.ChannelOutlets;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FunctionsFrame;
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
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.internal.ManagedConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The caller's side of one connection: whether it takes calls, and what the callee reports about itself. Its calls are
/// the [OutgoingCalls].
final class CallerLink implements ChannelLink, FrameHandler {
    private static final Logger LOG = NodeLog.of(CallerLink.class);

    private final NodeBase node;
    private final Routing routing;
    private final Connection connection;
    private final Owner owner;
    private final Callee callee;
    private final OutgoingCalls outgoing;
    private final InterimReports reports;
    private final LinkBreak interruption;
    private final FileWire<FileCarrier.End> files;
    private final ChannelOutlets outlets = new ChannelOutlets();

    private volatile boolean draining;
    /// Whether the callee has answered all calls that it received, and starts no further one.
    private volatile boolean settled;

    private volatile boolean cutOff;

    private volatile boolean retired;
    private volatile boolean parted;
    private volatile boolean givenUp;
    private volatile boolean closing;
    private volatile boolean closed;
    private volatile boolean lags;
    private volatile @Nullable ValueCodec agreedCodec;

    /// The owner of the connection.
    interface Owner {
        /// The connection is due for renewal: the owner should open a new one.
        void renewalDue(CallerLink link);

        /// The connection is closed.
        void closed(CallerLink link);
    }

    CallerLink(NodeBase node, Routing routing, Connection connection, Owner owner) {
        this.node = node;
        this.routing = routing;
        this.connection = connection;
        this.owner = owner;
        this.callee = new Callee(node, routing.destinations()::changed, connection.peer());
        this.outgoing = new OutgoingCalls(routing, this);
        this.reports = new InterimReports(routing, this, outgoing.calls());
        this.interruption = new LinkBreak(node, connection, true, routing.destinations()::changed);
        this.files = new FileWire<>(
                connection,
                wire -> node.files()
                        .carrier()
                        .callerEnd(wire, task -> routing.files().findAt(this, task)));
    }

    LinkBreak interruption() {
        return interruption;
    }

    /// Whether the network needs seconds for the calls that wait here.
    boolean lags() {
        return lags;
    }

    void lags(boolean now) {
        lags = now;
    }

    OutgoingCalls outgoing() {
        return outgoing;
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
        return !draining && !givenUp && !closing && !closed;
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
        return outgoing.isEmpty() && outlets.isEmpty();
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

    // ---- called by the event loop

    @Override
    public void onFrame(IncomingFrame frame) {
        switch (frame.type()) {
            case FrameType.OUTCOME -> outgoing.onOutcome(frame);
            case FrameType.QUEUED -> reports.onQueued(frame);
            case FrameType.STARTED -> reports.onStarted(frame);
            case FrameType.PROGRESS -> reports.onProgress(frame);
            case FrameType.CHECKPOINT -> reports.onCheckpoint(frame);
            case FrameType.PROGRAMS -> reports.onPrograms(frame);
            case FrameType.NESTED -> outgoing.onNested(frame);
            case FrameType.BACKLOG -> outgoing.onBacklog(frame);
            case FrameType.VOTE -> routing.witnesses().onAnswer(this, frame);
            case FrameType.GOAWAY -> onGoAway(frame.flags());
            case FrameType.FORMS -> agreedCodec = node.agreements().accept(frame.body());
            case FrameType.GOSSIP -> node.gossip().received(connection, frame.body());
            case FrameType.MESSAGE -> node.services().received(connection, frame);
            case FrameType.FACTS -> {
                callee.reported(FactsFrame.read(frame.body()));
                routing.destinations().changed();
            }
            case FrameType.FUNCTIONS -> {
                callee.reported(FunctionsFrame.read(frame.body()));
                routing.destinations().changed();
            }
            case FrameType.UNIT -> {
                UnitFrame change = UnitFrame.read(frame.flags(), frame.body());
                callee.units().apply(change);
                if (change instanceof UnitFrame.Complete) {
                    routing.destinations().lookAgain(); // each connection brings one, which changes no view
                } else {
                    routing.destinations().changed();
                }
            }
            case FrameType.FILE -> files.onFrame(frame);
            case FrameType.ROOM -> onRoom(frame);
            case FrameType.CHANNEL_CREDIT, FrameType.CHANNEL_CLOSE -> outlets.onFrame(frame);
            default -> throw new WireException("HYP-WIRE-001 a callee must not send frames of type " + frame.type());
        }
    }

    void onGoAway(int flags) {
        draining = true;
        if ((flags & ControlFlags.GOAWAY_SETTLED) != 0) {
            settled = true;
        }
        if ((flags & ControlFlags.GOAWAY_CUTS_OFF) != 0) {
            cutOff = true;
        }
        routing.destinations().changed();
    }

    private void onRoom(IncomingFrame frame) {
        if ((frame.flags() & ControlFlags.ROOM_PROCESSOR) != 0) {
            routing.balancing().idle(this);
        } else if ((frame.flags() & (ControlFlags.ROOM_STUCK | ControlFlags.ROOM_RECOVERED)) != 0) {
            callee.reportedStuck((frame.flags() & ControlFlags.ROOM_STUCK) != 0);
            routing.destinations().changed();
        } else {
            routing.balancing().hasRoom(this, RoomFrame.read(frame.body()).resources());
        }
    }

    @Override
    public void onSkipped(long id, long size) {
        outgoing.onSkipped(id, size);
    }

    @Override
    public void onReadComplete() {
        outgoing.onReadComplete();
    }

    /// Ends the connection to a node that was declared dead, even if it hangs. The event loop then ends its calls: this
    /// thread could take one for queued while the loop lets it start.
    void giveUp(CloseReason reason) {
        givenUp = true;
        ManagedConnection.of(connection).giveUp(reason);
    }

    boolean isGivenUp() {
        return givenUp;
    }

    @Override
    public void onInterrupted(CloseReason reason) {
        interruption.interrupted(reason);
    }

    @Override
    public void onResumed() {
        interruption.resumed();
    }

    @Override
    public void onRenewalDue() {
        owner.renewalDue(this);
    }

    /// A peer that closes the connection before it has sent all outcomes did not leave normally.
    private boolean isGoodbye(CloseReason reason) {
        return reason.kind() == CloseReason.Kind.REMOTE && outgoing.calls().isEmpty();
    }

    @Override
    public void onClosed(CloseReason reason) {
        closed = true;
        if (interruption.closed(reason)) {
            givenUp = true;
        }
        ErrorGuard.untilMemory(outgoing::onReadComplete); // the results of a read that broke off
        if (parted) {
            LOG.debug("node {} has closed a connection to {} on which nothing was left", node.id(), peerId());
        } else if (draining || isGoodbye(reason)) {
            LOG.info("node {} sees {} leave: {}", node.id(), peerId(), reason);
        } else if (!node.status().isClosed() && reason.kind() != CloseReason.Kind.LOCAL) {
            LOG.warn("node {} lost its connection to {}: {}", node.id(), peerId(), reason);
        }
        if (!parted
                && !draining
                && reason.kind() != CloseReason.Kind.REMOTE
                && connection.peer().hello().runsCalls()) {
            routing.witnesses().lost(peerId());
        }
        routing.witnesses().onClosed(this);
        node.events().connectionClosed(connection, true);
        node.gossip().closed(connection);
        node.services().closed(connection);
        routing.balancing().closed(this);
        owner.closed(this);
        outlets.onClosed(reason);
        files.onClosed();
        ErrorGuard.untilMemory(() -> outgoing.onClosed(reason));
    }

    /// The failure of an attempt that has no outcome when the connection ends. A callee that closes the connection in
    /// good order has sent all outcomes before that.
    Failure unanswered(SpawnedCall<?> call, CloseReason reason) {
        if (call.isQueuedThere()) {
            return lostInQueue();
        }
        if (settled && reason.kind() == CloseReason.Kind.REMOTE) {
            return new Failure.NotStarted("node " + peerId() + " left before the call arrived");
        }
        if (hasLeftUnsettled(reason) && mayMove(call)) {
            return new Failure.Moved(peerId());
        }
        return new Failure.Lost(peerId());
    }

    Failure lostInQueue() {
        return new Failure.NotStarted("node " + peerId() + " was lost while the call waited in its queue");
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
        return agreedCodec;
    }
}
