package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.callee.CallMemory;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.InlineValues;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.CallNumbers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ReplayWindow;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.Connection;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the SPAWN and CANCEL frames of one connection, and starts, queues or refuses each call. A call is authorized
/// before its arguments are read. Used by the event loop, except for [#forget].
final class IncomingCalls {
    private static final int EARLY_CANCELS_MAX = 64 * 1024;

    private final CalleeSession session;
    private final NodeBase node;
    private final Executions executions;
    private final Connection connection;
    private final CallersTable callers;
    private final IdRing<RemoteExecution> calls;
    private final ReplayWindow window;
    /// The options of a SPAWN frame without flags, which most calls use.
    private final SpawnOptions plain;
    /// Calls whose CANCEL has arrived before them.
    private final Set<Long> earlyCancels = new HashSet<>();
    /// The calls whose chunks are still arriving.
    private final Map<Long, Arriving> arriving = new HashMap<>();

    private final CallNumbers numbers = new CallNumbers();
    private final ReadBatch batch;

    /// @param sentNanos when the caller has written the call, at the latest
    private record Arriving(CallMemory.Share share, long sentNanos) {}

    /// @param calls receives the calls that are accepted
    IncomingCalls(NodeBase node, CalleeSession session, CallersTable callers, IdRing<RemoteExecution> calls) {
        this.session = session;
        this.node = node;
        this.executions = session.owner();
        this.connection = session.connection();
        this.callers = callers;
        this.calls = calls;
        this.window = executions.replayWindow(connection.peer().hello());
        this.plain = SpawnOptions.plain(callers.direct());
        this.batch = new ReadBatch(executions.admission());
    }

    /// Reserves the memory of a large call.
    ///
    /// @return false if there is too little
    boolean reserve(long id, long size) {
        CallMemory.@Nullable Share share = executions.memory().reserve(size);
        if (share != null) {
            arriving.put(
                    id,
                    new Arriving(share, System.nanoTime() - session.managed().delayNanos()));
        }
        return share != null;
    }

    /// Refuses a call that got no memory.
    void onSkipped(long id, long size) {
        arrive(id);
        earlyCancels.remove(id);
        CallMemory.@Nullable Share unused = takeShare(id); // it had its share, but no buffer
        if (unused != null) {
            unused.release();
        }
        Failure why = node.full();
        node.events().callRefused("", why);
        boolean fitsLater = unused == null && executions.memory().fitsAlone(size);
        connection.send(new OutcomeFrame.Refusal(id, why, fitsLater));
        connection.consumed(size);
    }

    private void arrive(long id) {
        if (!numbers.arrive(id)) {
            throw new WireException("HYP-WIRE-001 SPAWN " + id + " has come before");
        }
    }

    private CallMemory.@Nullable Share takeShare(long id) {
        @Nullable Arriving large = arriving.isEmpty() ? null : arriving.remove(id);
        return large == null ? null : large.share;
    }

    /// Deducts the time that a call has spent in a break, or between its first chunk and its last.
    private SpawnOptions withTimeLeft(long id, SpawnOptions sent) {
        if (sent.timeoutNanos() == 0) {
            return sent;
        }
        @Nullable Arriving large = arriving.isEmpty() ? null : arriving.get(id);
        long nanos = large == null ? session.managed().delayNanos() : System.nanoTime() - large.sentNanos;
        return nanos <= 0 ? sent : sent.after(nanos);
    }

    void onSpawn(IncomingFrame frame) {
        long id = frame.id();
        if (frame.size() > InlineValues.BYTES_MAX && !arriving.containsKey(id) && !reserve(id, frame.size())) {
            onSkipped(id, frame.size()); // large, though it came in one piece
            return;
        }
        arrive(id);
        WireReader body = frame.body();
        long functionId = body.readLong();
        long sequence = body.readLong();
        SpawnOptions options =
                frame.flags() == 0 ? plain : withTimeLeft(id, SpawnOptions.read(frame.flags(), body, callers));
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
                session,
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
        execution.share = takeShare(id);
        execution.arrived(function, options.trace());
        calls.put(id, execution);
        if (!earlyCancels.isEmpty() && earlyCancels.remove(id)) {
            Endings.fail(execution, new Failure.Cancelled(false, false));
            return;
        }
        if (node.status().isDraining()
                && !function.isOperation()) { // since the check above: see [CalleeSession#settled]
            Endings.fail(execution, node.draining());
            return;
        }
        execution.startDeadline();
        boolean mayRunInline = isSmall
                && function.runsInline()
                && !executions.queue().holdsOthers()
                && executions.evictions().allow(options.demands());
        execution.ungated |= mayRunInline; // it would need no slot on the event loop either
        Admission admission = executions.admission();
        if (function.isOperation() && !mayRunInline) {
            admission.admitOperation(execution);
            return;
        }
        switch (admission.admit(execution)) {
            case RUN -> {
                if (mayRunInline && isRead) {
                    runInline(execution, function);
                } else {
                    batch.add(execution);
                }
            }

            case FULL -> Endings.fail(execution, node.full());
            case TAKEN -> {}
        }
    }

    private void runInline(RemoteExecution execution, BoundFunctions.Entry function) {
        long before = System.nanoTime();
        execution.inline = true;
        execution.run();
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
        if (!first
                && !(options.attempt() > 1 && function.descriptor().traits().idempotent())
                && !replacesCopy(sequence)) {
            return new Failure.Incompatible(
                    "HYP-CALL-009",
                    "node " + node.id()
                            + " was sent this task before, and runs a task once; this is a fault of the caller's runtime",
                    true);
        }
        return null;
    }

    /// Whether the earlier copy of a task has not started. It may have ended by itself during the search.
    private boolean replacesCopy(long sequence) {
        return executions.replaceWaiting(session, sequence) || window.firstTime(sequence);
    }

    private void refuse(IncomingFrame frame, Failure failure, boolean fitsLater) {
        CallMemory.@Nullable Share share = takeShare(frame.id());
        if (share != null) {
            share.release();
        }
        connection.send(new OutcomeFrame.Refusal(frame.id(), failure, fitsLater));
        connection.consumed(frame.size());
    }

    void onCancel(long id, int flags) {
        if (numbers.isStillToCome(id)) {
            if (earlyCancels.size() >= EARLY_CANCELS_MAX) {
                throw new WireException(
                        "HYP-WIRE-003 more than " + EARLY_CANCELS_MAX + " calls cancelled before they came");
            }
            earlyCancels.add(id);
            return;
        }
        @Nullable RemoteExecution execution = calls.get(id);
        if (execution == null) {
            return;
        }
        if ((flags & ControlFlags.CANCEL_TAKES_BACK) != 0) {
            execution.takeBack();
        } else if ((flags & ControlFlags.CANCEL_EXPIRED) != 0) {
            execution.expire();
        } else {
            execution.cancel();
        }
    }

    /// Starts the calls of one read.
    void startAll() {
        batch.start();
    }

    /// Lets the caller send a task again that has not run.
    void forget(long sequence) {
        window.forget(sequence);
    }

    void onClosed() {
        ErrorGuard.untilMemory(batch::start); // calls of a read that broke off hold slots
        arriving.values().forEach(each -> each.share.release());
        arriving.clear();
    }
}
