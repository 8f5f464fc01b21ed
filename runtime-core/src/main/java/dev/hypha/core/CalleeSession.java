package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.channels.ChannelInlets;
import dev.hypha.core.internal.frames.AvoidedFrame;
import dev.hypha.core.internal.frames.CallNumbers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FlushFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ReplayWindow;
import dev.hypha.core.internal.frames.RoomFrame;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The callee's side of one connection: receives calls, and sends their outcomes.
///
/// A call is authorized before its arguments are read. When the connection closes, its calls are cancelled unless
/// they are detached, because nobody can receive their outcomes.
final class CalleeSession implements FrameHandler {
    /// Flag of STARTED: the callee does not run the call until it receives PROCEED.
    static final int STARTED_AWAITS_PROCEED = 1;

    /// Flag of QUEUED: the call waits for a processor. It has not started, even if it has received a PROCEED.
    static final int QUEUED_FOR_PROCESSOR = 1;

    /// Flag of QUEUED: the call has lost its slot, and waits for one. It has not started, even if it has received a
    /// PROCEED.
    static final int QUEUED_AGAIN = 1 << 1;

    /// Flag of ROOM: a processor is idle.
    static final int ROOM_PROCESSOR = 1;

    /// Flag of ROOM: abandoned calls hold all processors.
    static final int ROOM_STUCK = 1 << 1;

    /// Flag of ROOM: they do so no longer.
    static final int ROOM_RECOVERED = 1 << 2;

    /// Flag of CANCEL: the caller takes the call back if it has not started, to run it elsewhere. A running call
    /// continues.
    static final int CANCEL_TAKES_BACK = 1;

    /// Flag of GOAWAY: the outcomes of all calls that this node has received on the connection are sent, and no
    /// further call starts.
    static final int GOAWAY_SETTLED = 1;

    /// Flag of GOAWAY: the time of the drain is over, and the callee cancels the calls that are left.
    static final int GOAWAY_CUTS_OFF = 1 << 1;

    private static final int EARLY_CANCELS_MAX = 64 * 1024;
    /// Limits [#waited]. A caller with more different requirements forgets most of them, and tries such calls
    /// again, so it does not need a report for each.
    private static final int WAITED_MAX = 4 * 1024;

    private final NodeParts node;
    private final Connection connection;
    private final ReplayWindow window;
    private final CallersTable callers;
    /// The options of a SPAWN frame without flags, which most calls use.
    private final SpawnOptions plain;
    private final ChannelInlets inlets;
    private final OrphanedCalls orphans;
    private final SentFailures sentFailures = new SentFailures();
    private final CallNews news = new CallNews();
    private final IdRing<RemoteExecution> executions = new IdRing<>();
    /// Calls whose CANCEL has arrived before them.
    private final Set<Long> earlyCancels = new HashSet<>();
    /// The memory of calls whose chunks are still arriving.
    private final Map<Long, CallMemory.Share> arriving = new HashMap<>();

    private final CallNumbers numbers = new CallNumbers();
    private final ReadBatch batch;

    private volatile boolean closed;
    private volatile @Nullable ValueCodec agreed;
    private volatile boolean mustFlush;
    /// The required resources of queued calls for which no ROOM was sent yet. Unused if the caller does not know
    /// ROOM.
    private final Set<Map<String, Long>> waited = ConcurrentHashMap.newKeySet();

    private final boolean takesOffers;
    /// Why the caller avoids this node, by function.
    private volatile Map<String, String> avoided = Map.of();

    CalleeSession(NodeParts node, Connection connection) {
        this.node = node;
        this.connection = connection;
        this.window = node.executions().replayWindow(connection.peer().hello());
        this.callers = new CallersTable(connection.peer().identity());
        this.inlets = new ChannelInlets(node.channels(), connection, callers);
        this.orphans = new OrphanedCalls(node, connection.peer());
        this.batch = new ReadBatch(node.executions());
        this.plain = SpawnOptions.plain(callers.direct());
        this.takesOffers = knows(Features.OFFERS);
    }

    NodeParts node() {
        return node;
    }

    Connection connection() {
        return connection;
    }

    /// Whether the caller supports an optional part of the protocol, one of [Features].
    boolean knows(long feature) {
        return (connection.peer().features() & feature) != 0;
    }

    @Override
    public void onFrame(IncomingFrame frame) {
        switch (frame.type()) {
            case FrameType.SPAWN -> onSpawn(frame);
            case FrameType.CANCEL -> onCancel(frame.id(), (frame.flags() & CANCEL_TAKES_BACK) != 0);
            case FrameType.PROCEED -> {
                @Nullable RemoteExecution execution = executions.get(frame.id());
                if (execution != null) {
                    execution.proceed();
                }
            }
            case FrameType.AVOIDED -> avoided = AvoidedFrame.read(frame.body()).reasons();
            case FrameType.FORMS -> agreed = node.agreements().accept(frame.body());
            case FrameType.GOSSIP -> node.gossip().received(connection, frame.body());
            case FrameType.MESSAGE -> node.services().received(connection, frame);
            case FrameType.CHANNEL_OPEN, FrameType.CHANNEL_DATA, FrameType.CHANNEL_CLOSE -> inlets.onFrame(frame);
            default -> throw new WireException("HYP-WIRE-001 a caller must not send frames of type " + frame.type());
        }
    }

    @Override
    public boolean acceptsLarge(byte type, long id, long size) {
        if (type != FrameType.SPAWN) {
            return true;
        }
        CallMemory.@Nullable Share share = node.executions().memory().reserve(size);
        if (share != null) {
            arriving.put(id, share);
        }
        return share != null;
    }

    @Override
    public void onSkipped(long id, long size) {
        arrive(id);
        earlyCancels.remove(id);
        CallMemory.@Nullable Share unused = takeShare(id); // it had its share, but no buffer
        if (unused != null) {
            unused.release();
        }
        Failure why = node.full();
        node.events().callRefused("", why);
        boolean fitsLater = unused == null && node.executions().memory().fitsAlone(size);
        connection.send(new OutcomeFrame.Refusal(id, why, fitsLater));
        connection.consumed(size);
    }

    private void arrive(long id) {
        if (!numbers.arrive(id)) {
            throw new WireException("HYP-WIRE-001 SPAWN " + id + " has come before");
        }
    }

    private CallMemory.@Nullable Share takeShare(long id) {
        return arriving.isEmpty() ? null : arriving.remove(id);
    }

    private void onSpawn(IncomingFrame frame) {
        long id = frame.id();
        if (frame.size() > InlineValues.BYTES_MAX
                && !arriving.containsKey(id)
                && !acceptsLarge(frame.type(), id, frame.size())) {
            onSkipped(id, frame.size()); // large, though it came in one piece
            return;
        }
        arrive(id);
        WireReader body = frame.body();
        long functionId = body.readLong();
        long sequence = body.readLong();
        SpawnOptions options = frame.flags() == 0 ? plain : SpawnOptions.read(frame.flags(), body, callers);
        @Nullable String version = options.unit();
        if (version == null) {
            boolean unusedAccepted = accept(frame, node.classPath(), functionId, sequence, options);
            return;
        }
        @Nullable Unit unit = node.units().enter(version);
        if (unit == null) {
            Failure why = node.units().refusal(version);
            refuse(frame, why, why instanceof Failure.Rejected);
        } else if (!accept(frame, unit, functionId, sequence, options)) {
            unit.leave();
        }
    }

    /// @return false if the call is refused without an execution
    private boolean accept(IncomingFrame frame, Unit unit, long functionId, long sequence, SpawnOptions options) {
        BoundFunctions.@Nullable Entry function = unit.functions().get(functionId);
        @Nullable Failure lack = unit.isClassPath() ? null : NodeUnits.lack(unit, functionId);
        @Nullable Failure refusal = lack != null ? lack : refusal(sequence, options, function);
        if (refusal != null || function == null) {
            Failure why = refusal == null ? node.functions().unknown(functionId) : refusal;
            node.events()
                    .callRefused(function == null ? "" : function.descriptor().name(), why);
            refuse(frame, why, false);
            return false;
        }
        boolean isSmall = frame.size() <= InlineValues.BYTES_MAX;
        Object arguments;
        try {
            @Nullable Object read = isSmall ? tryRead(unit.reader(frame.body()), unit, function) : null;
            arguments = read == null ? frame.retain() : read;
        } catch (RuntimeException | Error e) {
            window.forget(sequence);
            Failure why = OutcomeFrame.unreadable(function.descriptor(), e);
            node.events().callRefused(function.descriptor().name(), why);
            refuse(frame, why, false);
            return false;
        }
        RemoteExecution execution = new RemoteExecution(
                this,
                unit,
                function.descriptor(),
                frame.id(),
                sequence,
                options,
                arguments,
                Math.toIntExact(frame.size()));
        start(execution, function, options, isSmall, !(arguments instanceof RetainedBody));
        return true;
    }

    /// @return the arguments, or null if the call's own thread must decode them
    private static @Nullable Object tryRead(WireReader in, Unit unit, BoundFunctions.Entry function) {
        if (!function.runsInline()) {
            return InlineValues.tryReadArguments(function.descriptor(), unit.values(), in);
        }
        return function.isPrepared(unit.values()) ? function.descriptor().readArguments(in) : null;
    }

    private void start(
            RemoteExecution execution,
            BoundFunctions.Entry function,
            SpawnOptions options,
            boolean isSmall,
            boolean isRead) {
        long id = execution.callId();
        if (!function.needsSlot()) {
            execution.setBits(Lifecycle.UNGATED);
        }
        execution.holds(takeShare(id));
        execution.arrived(options.trace());
        executions.put(id, execution);
        if (!earlyCancels.isEmpty() && earlyCancels.remove(id)) {
            execution.cancelUnstarted();
            return;
        }
        if (node.departure().isDraining() && !function.isOperation()) { // since the check above: see [#settled]
            execution.refuse(node.draining());
            return;
        }
        execution.startDeadline();
        boolean mayRunInline = isSmall
                && function.runsInline()
                && !node.executions().held().isHolding()
                && node.evictions().allow(options.demands());
        if (mayRunInline && isRead) {
            runInline(execution, function);
        } else if (mayRunInline) {
            execution.setBits(Lifecycle.UNGATED); // it would need no slot on the event loop either
            admit(execution);
        } else if (function.isOperation()) {
            node.executions().admitOperation(execution);
        } else {
            admit(execution);
        }
    }

    private void admit(RemoteExecution execution) {
        switch (node.executions().admit(execution)) {
            case RUN -> batch.add(execution);
            case WAIT -> queued(execution);
            case FULL -> execution.refuse(node.full());
            case SETTLED -> {
                return;
            }
        }
        node.evictions().admitted(execution);
    }

    private void runInline(RemoteExecution execution, BoundFunctions.Entry function) {
        long before = System.nanoTime();
        execution.runInline();
        function.ranInline(System.nanoTime() - before, execution.name());
    }

    /// Returns why the call is refused, or null if it is accepted. Called before any of its arguments are read.
    private @Nullable Failure refusal(long sequence, SpawnOptions options, BoundFunctions.@Nullable Entry function) {
        if (function == null) {
            return null;
        }
        @Nullable Failure notNow = node.refusalToStart(function.descriptor(), false);
        if (notNow != null && !function.isOperation()) {
            return notNow;
        }
        @Nullable Failure denied = node.guard().refusal(options.callers(), function);
        if (denied != null) {
            return denied;
        }
        if (function.isUnbound()) {
            return function.unbound(node.id());
        }
        boolean first = window.firstTime(sequence);
        if (!first && !(options.attempt() > 1 && function.descriptor().traits().idempotent())) {
            return new Failure.Incompatible(
                    "HYP-CALL-009",
                    "node " + node.id()
                            + " was sent this task before, and runs a task once; this is a fault of the caller's runtime",
                    true);
        }
        return null;
    }

    private void refuse(IncomingFrame frame, Failure failure, boolean fitsLater) {
        CallMemory.@Nullable Share share = takeShare(frame.id());
        if (share != null) {
            share.release();
        }
        connection.send(new OutcomeFrame.Refusal(frame.id(), failure, fitsLater));
        connection.consumed(frame.size());
    }

    private void onCancel(long id, boolean takenBack) {
        if (numbers.isStillToCome(id)) {
            if (earlyCancels.size() >= EARLY_CANCELS_MAX) {
                throw new WireException(
                        "HYP-WIRE-003 more than " + EARLY_CANCELS_MAX + " calls cancelled before they came");
            }
            earlyCancels.add(id);
            return;
        }
        @Nullable RemoteExecution execution = executions.get(id);
        if (execution != null && takenBack) {
            execution.takeBack();
        } else if (execution != null) {
            execution.cancel();
        }
    }

    @Override
    public void onReadComplete() {
        batch.start();
    }

    // ---- called by executions

    /// Reports to the caller that a call has to wait here.
    void queued(RemoteExecution execution) {
        queued(execution, 0);
    }

    void queued(RemoteExecution execution, int flags) {
        connection.send(new ControlFrame(FrameType.QUEUED, flags, execution.callId()));
        if (takesOffers && waited.size() < WAITED_MAX) {
            waited.add(execution.demands().resources());
        }
    }

    /// Whether there are queued calls of this caller for which no ROOM was sent yet.
    boolean hasWaited() {
        return !waited.isEmpty() && !closed;
    }

    /// The resources that those calls require.
    Set<Map<String, Long>> waitedFor() {
        return waited;
    }

    /// Reports to the caller that there is room again for calls that require these resources.
    void offer(Map<String, Long> resources) {
        waited.remove(resources); // before the frame, so that a call which is queued from now on is added again
        connection.send(new RoomFrame(resources));
    }

    void offerProcessor() {
        tellRoom(ROOM_PROCESSOR);
    }

    /// Reports whether the node is stuck; again if that has changed meanwhile, as two reports may overtake each other.
    void tellStuck() {
        boolean stuck;
        do {
            stuck = node.executions().processors().isStuck();
            tellRoom(stuck ? ROOM_STUCK : ROOM_RECOVERED);
        } while (stuck != node.executions().processors().isStuck());
    }

    private void tellRoom(int flag) {
        if (knows(Features.PROCESSORS)) {
            connection.send(new ControlFrame(FrameType.ROOM, flag, 0));
        }
    }

    void ended(RemoteExecution execution) {
        executions.remove(execution.callId(), execution);
        if (closed) {
            forgetIfOver();
        }
    }

    /// A closed session stays registered with the node until its detached calls have ended.
    private void forgetIfOver() {
        if (executions.isEmpty()) {
            node.executions().over(this);
        }
    }

    void forgetTask(long sequence) {
        window.forget(sequence);
    }

    // ---- called by timers and drains

    void tellNews() {
        news.tell(executions);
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
        return executions.all();
    }

    void forEach(Consumer<Execution> visitor) {
        boolean unusedAll = executions.look(each -> {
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
            connection.send(new ControlFrame(FrameType.GOAWAY, GOAWAY_CUTS_OFF, 0));
        }
    }

    /// Reports to the caller that all its calls have an outcome, if this is true. The node must be draining: then no
    /// call can be added to [#executions] and run after this check.
    void settled() {
        if (executions.isEmpty()) {
            connection.send(new ControlFrame(FrameType.GOAWAY, GOAWAY_SETTLED, 0));
        }
    }

    boolean isClosed() {
        return closed;
    }

    /// Ends everything that depends on a caller that was declared dead, even if its connection hangs.
    void giveUp(CloseReason reason) {
        closed = true;
        orphans.callerDead(false);
        leaveCalls();
        connection.close(reason);
    }

    @Override
    public void onClosed(CloseReason reason) {
        closed = true;
        ErrorGuard.untilMemory(batch::start); // calls of a read that broke off hold slots
        arriving.values().forEach(CallMemory.Share::release);
        arriving.clear();
        node.events().connectionClosed(connection, false);
        node.gossip().closed(connection);
        node.services().closed(connection);
        forgetIfOver();
        inlets.onClosed(reason);
        orphans.closed(reason);
        if (reason.kind() != CloseReason.Kind.LOCAL) { // this side sends all outcomes before it closes
            ErrorGuard.untilMemory(sentFailures::warn);
        }
        leaveCalls();
    }

    /// Cancels the calls whose outcomes nobody can receive, and leaves the detached ones to [OrphanedCalls].
    private void leaveCalls() {
        ErrorGuard.untilMemory(() -> {
            List<RemoteExecution> left = executions.all();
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
