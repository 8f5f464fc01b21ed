package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure.TimedOut.Phase;
import dev.hypha.core.internal.frames.IdRing;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/// Where the current attempt of a spawned call is, and how far it is there, as its node has reported.
///
/// An attempt ends before the next one begins. [#target] identifies the current attempt; reports from others are
/// ignored. This is a superclass of [SpawnedCall] and not an object of its own, because every call would need one.
@SuppressWarnings("ReferenceEquality") // targets are compared by identity
abstract class AttemptState<R> extends Handle<R> implements IdRing.Entry {
    /// Replaces the target of an attempt that has just ended.
    private static final Object OVER = new Object();

    // the values of #stage, as reported by the callee
    private static final byte SENT = 0;
    /// The call waits there, and does not start without PROCEED from this node.
    private static final byte QUEUED = 1;
    /// The call waited there, and this node has taken it back: it receives no PROCEED.
    private static final byte TAKEN_BACK = 2;
    private static final byte STARTED = 3;

    private static final VarHandle TARGET;
    private static final VarHandle STAGE;

    static {
        try {
            TARGET = MethodHandles.lookup().findVarHandle(AttemptState.class, "target", Object.class);
            STAGE = MethodHandles.lookup().findVarHandle(AttemptState.class, "stage", byte.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /// Null while the attempt is being placed and after the call has ended, else a [CallerLink] or a
    /// [LocalExecution].
    private volatile @Nullable Object target;
    /// The id of the call on the link; 0 before it is written.
    private volatile long callId;
    /// A byte and not an int, because a program may hold millions of calls.
    private volatile byte stage;

    AttemptState(Call<R> call) {
        super(call);
    }

    // ---- the target

    final @Nullable Object target() {
        return target;
    }

    /// Sets this node as the target.
    final void target(LocalExecution execution) {
        target = execution;
    }

    /// Sets another node as the target. The call is not written yet.
    final void target(CallerLink link) {
        target = link;
    }

    /// Clears the target, because the attempt has to wait for a node.
    final void goesNowhere() {
        stage = SENT;
        target = null;
    }

    /// Clears the target after the call has ended, so that a handle does not keep the thread of its call in memory.
    final void forgetTarget() {
        TARGET.setOpaque(this, null);
    }

    /// Ends the current attempt. The next one begins with [#goesNowhere].
    ///
    /// @param source the target of the attempt that has ended
    /// @return false if that is not the current one
    final boolean endAttemptAt(Object source) {
        return TARGET.compareAndSet(this, source, OVER);
    }

    /// Asks the node of the current attempt to cancel the call, if it was sent to one.
    final void stopAt(@Nullable Object at) {
        if (at instanceof CallerLink link && callId != 0) {
            link.sendCancel(callId);
        }
    }

    // ---- the id on the link

    /// Resets what is known about an earlier attempt, before this one is sent to another node.
    final void prepareToSend() {
        callId = 0;
        stage = SENT;
    }

    /// Whether the attempt goes to another node, and has not been written.
    final boolean isUnwritten() {
        return callId == 0 && target instanceof CallerLink;
    }

    /// Records that the attempt is written with this id.
    final void sentAs(long id) {
        callId = id;
    }

    @Override
    public final boolean isUnder(IdRing<?> ring, long id) {
        return !isDone() && callId == id && target instanceof CallerLink link && link.calls() == ring;
    }

    @Override
    public final long idIn(IdRing<?> ring) {
        return callId;
    }

    // ---- the stage at the callee

    /// Records that the callee has queued the call. This report may arrive after the one about the start, and is
    /// then ignored.
    ///
    /// @return whether the call waits there
    final boolean queuedThere() {
        return STAGE.compareAndSet(this, SENT, QUEUED);
    }

    /// Records that the call waits at the callee, which returns any PROCEED that it has received.
    ///
    /// @return whether the call waits there
    final boolean queuedAgainThere() {
        return queuedThere() || STAGE.compareAndSet(this, STARTED, QUEUED);
    }

    /// Records that the callee starts the call, or has already started it.
    ///
    /// @return false if the call was taken back, and so must not start
    final boolean startedThere() {
        return STAGE.compareAndSet(this, SENT, STARTED)
                || STAGE.compareAndSet(this, QUEUED, STARTED)
                || stage == STARTED;
    }

    /// Whether the call has certainly not started at the callee.
    final boolean isQueuedThere() {
        int now = stage;
        return now == QUEUED || now == TAKEN_BACK;
    }

    /// Whether this node has taken the call back from the callee.
    final boolean isTakenBack() {
        return stage == TAKEN_BACK;
    }

    /// Takes the call back from the callee if it waits there, so that it can run on another node.
    ///
    /// @return whether the callee was asked to give it back
    final boolean takeBack(CallerLink link) {
        long id = callId; // if that attempt has ended meanwhile, this does no harm
        if (target != link || !STAGE.compareAndSet(this, QUEUED, TAKEN_BACK)) {
            return false;
        }
        link.takeBack(id);
        return true;
    }

    /// How far an attempt is.
    ///
    /// @param at its target
    final Phase phaseAt(@Nullable Object at) {
        return switch (at) {
            case null -> Phase.PLACING;
            case LocalExecution here -> here.isStarted() ? Phase.RUNNING : Phase.QUEUED;
            default -> callId == 0 ? Phase.PLACING : isQueuedThere() ? Phase.QUEUED : Phase.RUNNING;
        };
    }

    final String describeState() {
        return isDone() ? "ended" : stage == QUEUED ? "queued" : target == null ? "being placed" : "under way";
    }
}
