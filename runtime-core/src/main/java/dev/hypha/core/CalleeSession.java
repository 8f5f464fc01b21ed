package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.channels.ChannelInlets;
import dev.hypha.core.internal.frames.AvoidedFrame;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FlushFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.RangeFrame;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.core.internal.frames.UnsentFrame;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.internal.ManagedConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The callee's side of one connection: keeps the calls that [IncomingCalls] has accepted, and reports to their caller.
///
/// When the connection closes, its calls are cancelled unless they are detached, because nobody can receive their
/// outcomes.
final class CalleeSession implements FrameHandler {

    private final NodeBase node;
    private final Executions executions;
    private final Voting voting;
    private final Connection connection;
    private final ManagedConnection managed;
    private final Backlogs backlogs;
    private final Callers direct;

    final StartConsent consent;
    final FileWire<FileCarrier.CalleeEnd> files;

    private final ChannelInlets inlets;
    private final OrphanedCalls orphans;
    private final SentFailures sentFailures;
    private final CallNews news = new CallNews();
    private final IdRing<RemoteExecution> calls = new IdRing<>();
    private final IncomingCalls incoming;
    private final LinkBreak interruption;

    private volatile boolean closed;
    private volatile @Nullable ValueCodec agreed;
    private volatile boolean mustFlush;

    /// The calls by the numbers of their tasks, once the caller has begun to send them again.
    private volatile Map<Long, RemoteExecution> copies = Map.of();
    /// Why the caller avoids this node, by function.
    private volatile Map<String, String> avoided = Map.of();
    /// The numbers of calls that wait at the caller, by function.
    private volatile Map<Long, Long> unsent = Map.of();

    CalleeSession(NodeBase node, Executions executions, Voting voting, Connection connection) {
        this.node = node;
        this.executions = executions;
        this.voting = voting;
        this.connection = connection;
        CallersTable callers = new CallersTable(connection.peer().identity());
        this.consent = new StartConsent(this, executions.queue());
        this.managed = ManagedConnection.of(connection);
        this.direct = callers.direct();
        this.backlogs = new Backlogs(connection);
        this.files = new FileWire<>(connection, wire -> node.files().carrier().calleeEnd(wire));
        this.inlets = new ChannelInlets(executions.host().channels(), connection, callers);
        this.orphans = new OrphanedCalls(node, executions, voting, connection.peer());
        if (!knows(Features.STRANGERS)) {
            voting.dialledBy(connection);
        }
        this.interruption = new LinkBreak(node, connection, false, () -> {});
        this.sentFailures = new SentFailures(interruption::connectedNanos);
        this.incoming = new IncomingCalls(node, this, callers, calls);
    }

    /// All calls of the node, of which this session has some.
    Executions owner() {
        return executions;
    }

    ManagedConnection managed() {
        return managed;
    }

    Connection connection() {
        return connection;
    }

    /// Whether the caller supports an optional part of the protocol, one of [Features].
    boolean knows(long feature) {
        return (connection.peer().features() & feature) != 0;
    }

    /// Whether a SPAWN has named no callers, as that of a call of the program.
    @SuppressWarnings("ReferenceEquality") // named callers may be equal to the direct one
    boolean isDirect(Callers callers) {
        return callers == direct;
    }

    @Override
    public void onFrame(IncomingFrame frame) {
        switch (frame.type()) {
            case FrameType.SPAWN -> incoming.onSpawn(frame);
            case FrameType.CANCEL -> incoming.onCancel(frame.id(), frame.flags());
            case FrameType.PROCEED -> consent.proceed(calls, frame.id(), RangeFrame.count(frame.flags(), frame.body()));
            case FrameType.AVOIDED -> avoided = AvoidedFrame.read(frame.body()).reasons();
            case FrameType.UNSENT -> unsent = UnsentFrame.read(frame.body()).calls();
            case FrameType.VOTE -> voting.onRequest(connection, frame);
            case FrameType.FORMS -> agreed = node.agreements().accept(frame.body());
            case FrameType.GOSSIP -> node.gossip().received(connection, frame.body());
            case FrameType.MESSAGE -> node.services().received(connection, frame);
            case FrameType.FILE -> files.onFrame(frame);
            case FrameType.CHANNEL_OPEN, FrameType.CHANNEL_DATA, FrameType.CHANNEL_CLOSE -> inlets.onFrame(frame);
            default -> throw new WireException("HYP-WIRE-001 a caller must not send frames of type " + frame.type());
        }
    }

    @Override
    public boolean acceptsLarge(byte type, long id, long size) {
        return type != FrameType.SPAWN || incoming.reserve(id, size);
    }

    @Override
    public void onSkipped(long id, long size) {
        incoming.onSkipped(id, size);
    }

    @Override
    public void onReadComplete() {
        incoming.startAll();
    }

    @Override
    public void onInterrupted(CloseReason reason) {
        interruption.interrupted(reason);
    }

    @Override
    public void onResumed() {
        interruption.resumed();
    }

    // ---- called by executions

    /// Reports whether the node is stuck; again if that has changed meanwhile, as two reports may overtake each other.
    void tellStuck() {
        boolean stuck;
        do {
            stuck = executions.processors().isStuck();
            tellRoom(stuck ? ControlFlags.ROOM_STUCK : ControlFlags.ROOM_RECOVERED);
        } while (stuck != executions.processors().isStuck());
    }

    private void tellRoom(int flag) {
        if (knows(Features.PROCESSORS)) {
            connection.send(new ControlFrame(FrameType.ROOM, flag, 0));
        }
    }

    void ended(RemoteExecution execution) {
        calls.remove(execution.callId(), execution);
        if (closed) {
            forgetIfOver();
        }
    }

    /// A closed session stays registered with the node until its detached calls have ended.
    private void forgetIfOver() {
        if (calls.isEmpty()) {
            executions.over(this);
        }
    }

    void forgetTask(long sequence) {
        incoming.forget(sequence);
    }

    // ---- called by timers and drains

    void tellNews() {
        if (interruption.isInterrupted()) {
            interruption.look();
            return; // news would pile up, and only the last ones count
        }
        news.tell(calls);
        if (!closed && knows(Features.NESTED_AND_BACKLOG)) {
            backlogs.look(calls);
        }
        if (mustFlush) {
            flush();
        }
    }

    /// Writes the frames that wait for another one.
    void flush() {
        mustFlush = false;
        connection.send(new FlushFrame());
    }

    /// Lets the next tick do that.
    void flushSoon() {
        mustFlush = true;
    }

    CallNews news() {
        return news;
    }

    List<RemoteExecution> executions() {
        return calls.all();
    }

    void forEach(Consumer<Execution> visitor) {
        boolean unusedAll = calls.look(each -> {
            visitor.accept(each);
            return true;
        });
    }

    Stream<Avoidance> avoidances() {
        NodeId caller = connection.peer().hello().node();
        return closed
                ? Stream.empty()
                : avoided.entrySet().stream().map(each -> new Avoidance(caller, each.getKey(), each.getValue()));
    }

    Map<Long, Long> unsent() {
        return closed ? Map.of() : unsent;
    }

    void tell(FactsFrame facts) {
        connection.send(facts);
    }

    void tell(UnitFrame change) {
        if (knows(Features.UNITS)) {
            connection.send(change);
        }
    }

    void goAway() {
        connection.send(new ControlFrame(FrameType.GOAWAY, 0, 0));
    }

    void cutOff() {
        if (knows(Features.CUT_OFF)) {
            connection.send(new ControlFrame(FrameType.GOAWAY, ControlFlags.GOAWAY_CUTS_OFF, 0));
        }
    }

    /// Reports to the caller that all its calls have an outcome, if this is true. The node must be draining: then no
    /// call can be added to [#calls] and run after this check.
    void settled() {
        if (calls.all().stream().allMatch(CalleeSession::isBeingRefused)) {
            connection.send(new ControlFrame(FrameType.GOAWAY, ControlFlags.GOAWAY_SETTLED, 0));
        }
    }

    /// A call that arrives as the drain begins is in the table for a moment. Only an operation still starts then.
    private static boolean isBeingRefused(RemoteExecution call) {
        return !call.isStarted()
                && !call.host.node().status().isCutOff()
                && !Objects.requireNonNull(
                                call.unit.functions().get(call.function().id()))
                        .isOperation();
    }

    boolean isClosed() {
        return closed;
    }

    /// Gives a silent caller up: at once, or at the end of the grace.
    void declaredDead(CloseReason reason) {
        interruption.declaredDead(() -> giveUp(reason));
    }

    /// Ends the connection of a caller that was declared dead, even if it hangs. The event loop then ends its calls.
    void giveUp(CloseReason reason) {
        orphans.callerDead(false);
        managed.giveUp(reason);
    }

    /// Ends the copy of a task that its caller has taken back during a break, and so without waiting for the answer.
    ///
    /// @return whether there is such a copy, and it will never start
    boolean replaceTakenBack(long sequence) {
        if (closed || managed.counts().resumptions() == 0) {
            return false;
        }
        for (RemoteExecution each : calls.all()) {
            if (each.isTakenBack()
                    && each.id().sequence() == sequence
                    && each.state().preventStart()) {
                each.replaced = true;
                return true;
            }
        }
        return false;
    }

    /// Ends the waiting copy of a task that has come again over another connection. So the caller has lost this one,
    /// even if it looks open here.
    ///
    /// @return whether there is such a copy, and it will never start
    boolean replaceWaiting(long sequence) {
        Map<Long, RemoteExecution> known = copies.isEmpty()
                ? calls.all().stream()
                        .collect(Collectors.toMap(each -> each.id().sequence(), each -> each, (one, _) -> one))
                : copies;
        @Nullable RemoteExecution copy = known.get(sequence);
        if (copy == null || !copy.state().preventStart()) {
            return false;
        }
        copy.replaced = true;

        if (copies.isEmpty() && (closed || !copy.hasEnded())) { // else it may have got the outcome of that copy
            copies = known;
            orphans.callerBack();
            managed.giveUp(new CloseReason(
                    CloseReason.Kind.BROKEN, "the caller has sent its calls again over a new connection"));
        }
        executions.admission().checkWaiting(copy);
        return true;
    }

    @Override
    public void onClosed(CloseReason reason) {
        closed = true;
        incoming.onClosed();
        node.events().connectionClosed(connection, false);
        node.gossip().closed(connection);
        node.services().closed(connection);
        forgetIfOver();
        inlets.onClosed(reason);

        // This side sends all outcomes before it closes, if it has a socket.
        boolean hasDelivered = reason.kind() == CloseReason.Kind.LOCAL && !interruption.isInterrupted();
        if (interruption.closed(reason) && !node.status().isClosed()) {
            orphans.callerDead(false);
        }
        orphans.closed(reason);
        if (!hasDelivered) {
            ErrorGuard.untilMemory(sentFailures::warn);
        }
        leaveCalls();
        files.onClosed();
        voting.leftBy(connection);
    }

    /// Cancels the calls whose outcomes nobody can receive, and leaves the detached ones to [OrphanedCalls].
    private void leaveCalls() {
        ErrorGuard.untilMemory(() -> {
            List<RemoteExecution> left = calls.all();
            left.stream().filter(RemoteExecution::detached).forEach(orphans::add);
            left.removeIf(RemoteExecution::detached);
            if (!left.isEmpty()) {
                Thread.startVirtualThread(() -> left.forEach(RemoteExecution::cancel));
            }
        });
    }

    OrphanedCalls orphans() {
        return orphans;
    }

    SentFailures sentFailures() {
        return sentFailures;
    }

    /// The codec of the [Agreements], once the peer has made its offer.
    @Nullable
    ValueCodec agreed() {
        return agreed;
    }
}
