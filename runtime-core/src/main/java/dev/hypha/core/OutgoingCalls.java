package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.caller.CallerState.Event;
import dev.hypha.core.internal.caller.EncodedArguments;
import dev.hypha.core.internal.caller.HeldBack;
import dev.hypha.core.internal.caller.LateSizes;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.frames.CallKinds;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.NestedFrame;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.SpawnFrame;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.support.Fields;
import dev.hypha.spi.WireException;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import dev.hypha.transport.internal.ManagedConnection;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The calls of one [CallerLink]: writes them, and ends their attempts. [InterimReports] reads what arrives
/// in between, and [IncomingCalls] is the other side.
///
/// A call is added to [#calls] when it is written, by the one thread that may write at that time. The event loop
/// removes it when the callee reports its end, which may be after its deadline.
final class OutgoingCalls {
    private static final VarHandle ENDED_CALLS = Fields.handle(MethodHandles.lookup(), "endedCalls", long.class);

    private final Routing routing;
    private final CallerLink link;
    private final Connection connection;
    private final HeldBack heldBack;
    final LateSizes lateSizes = new LateSizes();

    /// The calls whose nested calls outlast their outcomes, by id.
    private final Map<Long, SpawnedCall<?>> nested = new ConcurrentHashMap<>();

    private final IncomingResults results;

    private final IdRing<SpawnedCall<?>> calls = new IdRing<>();

    private long lastCallId;

    /// The number of calls that were placed here, whether or not they are written yet.
    private final AtomicLong placedCalls = new AtomicLong();

    /// The number of calls that have ended. Only the event loop changes it.
    private volatile long endedCalls;

    /// The credit of the outcomes of the present read, which is returned in one step.
    private long bytesRead;

    OutgoingCalls(Routing routing, CallerLink link) {
        this.routing = routing;
        this.link = link;
        this.connection = link.connection();
        this.heldBack = new HeldBack(ManagedConnection.of(connection));
        this.results = new IncomingResults(routing.health(), link.peerId());
    }

    IdRing<SpawnedCall<?>> calls() {
        return calls;
    }

    /// The approximate number of outstanding calls: both counters change while they are read.
    long outstanding() {
        return placedCalls.get() - endedCalls;
    }

    /// Whether the callee has nothing left to report.
    boolean isEmpty() {
        return calls.isEmpty() && nested.isEmpty() && !heldBack.isHolding();
    }

    // ---- called by any thread

    /// Sends the current attempt of a call, and then waits while too much is unwritten.
    ///
    /// @return false if the call has ended
    boolean send(SpawnedCall<?> call) {
        call.observer.placed(link.peerId(), call.attempt());
        if (!call.goesTo(link)) {
            return false;
        }
        placedCalls.incrementAndGet(); // now, because a loop places many before the first is written
        connection.send(call);
        if (heldBack.isHolding()) {
            heldBack.awaitRoom(kindOf(call));
        }
        return true;
    }

    /// Forgets a call that is not written after all.
    void notSent(SpawnedCall<?> call) {
        placedCalls.decrementAndGet();
        if (heldBack.isHolding()) {
            heldBack.remove(kindOf(call), call);
        }
    }

    /// The first calls of each kind that wait here, because the callee has enough of them.
    List<SpawnedCall<?>> heldBack(int ofEachKind) {
        return !heldBack.isHolding()
                ? List.of()
                : heldBack.first(ofEachKind).stream()
                        .<SpawnedCall<?>>map(each -> (SpawnedCall<?>) each)
                        .toList();
    }

    /// Estimates how many calls of which kinds are placed here, and not written. The connection's queue cannot be read,
    /// so the last call that has left it stands for those in it.
    void countUnwritten(ObjLongConsumer<Call<?>> counter) {
        long held = heldBack.count((first, count) -> counter.accept(((SpawnedCall<?>) first).call(), count));
        long placed = placedCalls.get();
        long written = lastCallId;
        @Nullable SpawnedCall<?> last = calls.get(written);
        if (last != null) {
            counter.accept(last.call(), placed - written - held);
        }
    }

    long roomBytes() {
        return heldBack.roomBytes();
    }

    /// Places a held call again, unless it has left meanwhile.
    boolean takeBackHeld(SpawnedCall<?> call) {
        boolean wasHeld = heldBack.remove(kindOf(call), call);
        if (wasHeld) {
            call.attemptFailed(FailedAttempt.TAKEN_BACK, link);
        }
        return wasHeld;
    }

    void cancel(long callId, int flags) {
        connection.send(new ControlFrame(FrameType.CANCEL, flags, callId));
    }

    /// A release would take a lenient owner for a caller without rules, so this node decides about it.
    private Callers callersOf(SpawnedCall<?> call) {
        return link.knows(Features.LENIENT_OWNERS)
                ? call.callers()
                : call.node()
                        .guard()
                        .binding(call.callers(), call.call().function().name());
    }

    private long kindOf(SpawnedCall<?> call) {
        return CallKinds.of(
                call.call().function().id(),
                call.priority(),
                Demands.of(call.call().placement()),
                !callersOf(call).isNone(),
                placeOf(call));
    }

    private @Nullable TreePlace placeOf(SpawnedCall<?> call) {
        return link.knows(Features.TREES) ? call.place() : null;
    }

    // ---- called by the thread that has the right to write

    void write(SpawnedCall<?> spawned, FrameWriter out) {
        if (link.isGivenUp() || link.isParted()) {
            spawned.attemptFailed(
                    new Failure.NotStarted("node " + link.peerId() + " was given up before the call was sent"), link);
            return;
        }
        if (spawned.call().timeLimit().isPresent() && !link.knows(Features.TIME_LIMITS)) {
            refuseForItsRelease(spawned, "enforce a timeLimit; upgrade it, or use within");
            return;
        }
        if (!link.knows(Features.PROPAGATED)
                && !spawned.known().context().callerContext().propagated().isEmpty()) {
            refuseForItsRelease(spawned, "take the value of a context propagator; upgrade it");
            return;
        }
        @Nullable EncodedArguments arguments = spawned.encoded; // first, as the end of the call removes them
        if ((heldBack.isHolding() && heldBack.takes(kindOf(spawned), spawned))
                || !spawned.writtenAs(lastCallId + 1, link)) {
            return;
        }
        long id = ++lastCallId;
        calls.put(id, spawned);
        Call<?> call = spawned.call();
        SpawnExtras more = spawned.known();
        SpawnFrame.begin(
                out,
                id,
                call,
                spawned.sequence(),
                spawned.attempt(),
                spawned.priority(),
                spawned.isDetached(),
                more.deadlineNanos(),
                callersOf(spawned),
                link.knows(Features.TRACE_CONTEXT) ? spawned.trace() : null,
                link.knows(Features.NAMES) ? call.name().orElse(null) : null,
                link.knows(Features.LOG_CONTEXT) ? more.context().callerContext() : CallerContext.NONE,
                more.checkpoint(),
                placeOf(spawned));
        if (arguments != null) {
            arguments.appendTo(out);
        } else {
            int before = out.buffer().position();
            SpawnArguments.write(spawned, out, SpawnArguments.agreed(spawned, link));
            int after = out.buffer().position(); // lower if the frame has moved to a new buffer
            lateSizes.written(call.function().id(), after < before ? after : after - before);
        }
    }

    private void refuseForItsRelease(SpawnedCall<?> call, String lack) {
        if (!call.known().history().failedNodes().contains(link.peerId())) {
            call.extras().history().failedAt(link.peerId()); // else it would move back here whenever this node has room
        }
        call.attemptFailed(
                new Failure.NotStarted("node " + link.peerId() + " runs an older release, which cannot " + lack), link);
    }

    void dropped(SpawnedCall<?> call, CloseReason reason) {
        if (reason.kind() != CloseReason.Kind.UNENCODABLE) {
            link.closing();
            call.attemptFailed(
                    new Failure.NotStarted("the connection to " + link.peerId() + " closed before the call was sent ("
                            + reason.message() + ")"),
                    link);
            return;
        }
        if (call.isUnder(calls, lastCallId)) {
            calls.remove(lastCallId, call);
            placedCalls.decrementAndGet();
        }
        call.fail(new Failure.Incompatible("HYP-WIRE-004", reason.message(), false));
    }

    // ---- called by the event loop

    void onOutcome(IncomingFrame frame) {
        long size = frame.size();
        @Nullable SpawnedCall<?> call = calls.get(frame.id());
        if (call == null) {
            if (frame.id() > lastCallId) {
                throw new WireException("HYP-WIRE-001 an OUTCOME for call " + frame.id() + ", which was never made");
            }
        } else if (call.isDone()) { // its deadline has passed
            remove(frame.id(), call);
            boolean unusedWon = call.wins(Event.RUN, link);
        } else if (frame.flags() != OutcomeFrame.SUCCESS) {
            onFailure(frame, call);
        } else if (IncomingResults.readsInline(call, frame)) {
            remove(frame.id(), call);
            results.read(call, frame.body());
        } else {
            RetainedBody body = frame.retain(); // first: if memory is short, the call ends with the connection
            remove(frame.id(), call);
            boolean unusedWon = call.wins(Event.RUN, link);
            results.readLater(call, body, size);
        }
        bytesRead += size;
    }

    private void onFailure(IncomingFrame frame, SpawnedCall<?> call) {
        Failure failure = OutcomeFrame.readFailure(frame.flags(), frame.body());
        if (failure instanceof Failure.Rejected && frame.body().remaining() > 0) {
            call.extras().search().capacityPromised();
        } else if (!link.isDraining() && OutcomeFrame.saysDraining(failure, link.peerId())) {
            link.onGoAway(0); // the refusal has overtaken that frame
        }
        remove(frame.id(), call);
        call.attemptFailed(failure, link);
    }

    /// Fails a call for whose result there was no buffer.
    void onSkipped(long id, long size) {
        @Nullable SpawnedCall<?> call = calls.get(id);
        if (call != null) {
            remove(id, call);
            call.fail(OutcomeFrame.unreadableResult(
                    call.call().function(), new OutOfMemoryError("no direct buffer for " + size + " bytes")));
        }
        connection.consumed(size);
    }

    private void remove(long id, SpawnedCall<?> call) {
        ENDED_CALLS.setRelease(this, endedCalls + 1); // without a fence, which every call would pay for
        calls.remove(id, call);
    }

    void onNested(IncomingFrame frame) {
        long id = frame.id();
        if (NestedFrame.read(frame).remain()) {
            @Nullable SpawnedCall<?> call = calls.get(id);
            if (call != null && !nested.containsKey(id) && call.wins(Event.NESTED_REMAIN, link)) {
                nested.put(id, call);
            }
        } else {
            Optional.ofNullable(nested.remove(id)).ifPresent(SpawnedCall::nestedEnded);
        }
        connection.consumed(frame.size());
    }

    void onBacklog(IncomingFrame frame) {
        if ((frame.flags() & ControlFlags.BACKLOG_HOLDS) != 0) {
            heldBack.hold(frame.id());
        } else {
            heldBack.release(frame.id());
        }
    }

    void onReadComplete() {
        results.startAll();
        long bytes = bytesRead;
        bytesRead = 0;
        connection.consumed(bytes);
    }

    /// Ends some attempts as if the connection were lost, while it is only interrupted. If it resumes, the callee stops
    /// them, and what it reports of them is ignored.
    void leaveBehind(Predicate<SpawnedCall<?>> which) {
        for (SpawnedCall<?> call : calls.all()) {
            long id = call.idIn(calls);
            if (call.isUnder(calls, id) && which.test(call)) {
                boolean waits = call.isQueuedThere();
                boolean mayBeAdopted = call.isDetached() && !call.isIdempotent();
                cancel(id, waits ? ControlFlags.CANCEL_TAKES_BACK : 0);
                remove(id, call);
                call.attemptFailed(waits && !mayBeAdopted ? link.lostInQueue() : new Failure.Lost(link.peerId()), link);
            }
        }
        endNested();
    }

    private void endNested() {
        nested.values().forEach(SpawnedCall::nestedEnded);
        nested.clear();
    }

    /// Ends the attempts of all calls. No thread writes or reads any more, so none changes from queued to started.
    void onClosed(CloseReason reason) {
        for (SpawnedCall<?> call : calls.all()) {
            if (!call.isDetached() || call.isDone() || !routing.undecided().takes(call, link, reason)) {
                call.attemptFailed(link.unanswered(call, reason), link);
            }
        }
        heldBack.close().forEach(each -> each.dropped(reason));
        endNested();
    }
}
