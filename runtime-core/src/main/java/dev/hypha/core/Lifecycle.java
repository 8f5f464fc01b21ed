package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.spi.internal.NodeThread;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.security.cert.CertPathValidatorException.Reason;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The state of a call, as bits that threads set and clear without locks.
///
/// | state | bit | set when | next state |
/// |---|---|---|---|
/// | waits for the node | [#HELD] | the node's program is not ready | it is: the call asks for resources |
/// | waits for resources | [#RESERVING] | others hold them | granted: [#RESERVED], then it asks for a slot |
/// | waits for a slot | [#WAITING] | all slots are taken | gets one: waits for its caller, or runs |
/// | waits for its caller | [#AWAITING_PROCEED] | it has a slot, and is from another node | PROCEED arrives: runs |
/// | waits for a processor | [#AWAITS_PROCESSOR] | its thread finds none free | gets one, and its slot again: runs |
/// | runs | [#STARTED] | its thread begins | its function ends, or is abandoned: has ended |
/// | waits for a call of its own | [#BLOCKED], beside [#STARTED] | its function waits | the other call ends: runs |
/// | has ended | [#ENDED] | its outcome is claimed | its thread has left the function: is over |
/// | is over | [#RELEASED] | its slot is free | none |
///
/// Only the thread that clears one of the waiting bits may start or end the call, so that a call cannot be both
/// started and cancelled. A call that does not have to wait skips these states.
///
/// A call is stopped in two steps, so that a function can distinguish a request to stop from failures of its
/// children: the first bit is set before the children are cancelled, the second before the function's own thread is
/// interrupted. Only the first reason counts.
///
/// | reason | first | second | outcome if it ran |
/// |---|---|---|---|
/// | cancelled | [#CANCELLING] | [#CANCELLED] | `Cancelled` |
/// | evicted by a taint | [#CANCELLING] and [#EVICTING] | [#CANCELLED] | `Evicted` |
/// | deadline | [#EXPIRING] | [#EXPIRED] | `TimedOut` |
/// | its node drains | [#MOVING] | [#MOVED] | `Moved`, and another node continues |
abstract class Lifecycle implements Cancellation {
    /// The function runs, or has run.
    static final int STARTED = 1;
    /// A thread has claimed the right to report the outcome.
    static final int ENDED = 1 << 1;
    /// The call must stop, because it was cancelled.
    static final int CANCELLED = 1 << 2;
    /// The call must stop, because its deadline has passed.
    static final int EXPIRED = 1 << 3;
    /// The call runs on an event loop, so it is never interrupted and never waits.
    static final int INLINE = 1 << 4;
    /// The thread has left the function or the function was abandoned: the slot is free.
    static final int RELEASED = 1 << 5;
    /// The call waits for PROCEED, with which the caller confirms that it knows of the start.
    static final int AWAITING_PROCEED = 1 << 6;
    /// The caller knows that the call has started.
    static final int START_TOLD = 1 << 7;
    /// The call waits in the queue of the [Gate]. The thread that clears this bit may end or start the call.
    static final int WAITING = 1 << 8;
    /// The children are being cancelled, and the call itself will be next. An exception that results from this is
    /// not a failure of the function.
    static final int CANCELLING = 1 << 9;
    /// The deadline has passed, and the children are being cancelled.
    static final int EXPIRING = 1 << 10;
    /// The call must stop, because another node will continue from its checkpoint.
    static final int MOVED = 1 << 11;
    /// Another node will continue from the checkpoint, and the children are being cancelled.
    static final int MOVING = 1 << 12;
    /// The call waits at the [Processors]. Changed only under their lock.
    static final int AWAITS_PROCESSOR = 1 << 13;

    /// The call has reported to its caller that it waits for a processor. An older caller gets no such report.
    static final int WAIT_TOLD = 1 << 14;

    /// The call ran when a [FullHeap] lowered the limits.
    static final int SAW_FULL_HEAP = 1 << 15;

    /// The call waits for resources in the [Reservations]. The thread that clears this bit may end the call, or
    /// grant them.
    static final int RESERVING = 1 << 16;
    /// The call holds resources. The thread that clears this bit gives them back.
    static final int RESERVED = 1 << 17;
    /// The call is cancelled because of a new taint of the node.
    static final int EVICTING = 1 << 18;
    /// The call ran when the last reports were sent to callers. If it still runs the next time, its start
    /// is reported.
    static final int SEEN_RUNNING = 1 << 19;
    /// The function waits for another call.
    static final int BLOCKED = 1 << 20;
    /// The call's function needs no slot, so it also runs on a full node.
    static final int UNGATED = 1 << 21;
    /// The call is one of the [HeldCalls].
    static final int HELD = 1 << 22;
    /// The call is one of the [OrphanedCalls]. The thread that clears this bit may end or admit the call.
    static final int ORPHANED = 1 << 23;
    /// The call has lost its caller, and starts without PROCEED.
    static final int ADOPTED = 1 << 24;
    /// The call is in the [CallNews].
    static final int HAS_NEWS = 1 << 25;
    /// The call must stop, and its listeners run before the second bit of the reason is set.
    static final int NOTIFYING = 1 << 26;
    /// The failure of this detached call is logged.
    static final int WARNED = 1 << 27;
    /// The stop has sent its interrupt, and no other one follows.
    static final int INTERRUPTED = 1 << 28;

    /// Its unit no longer counts it.
    static final int LEFT_UNIT = 1 << 29;

    /// The caller has taken the call back. It may have been between two queues then.
    static final int TAKEN_BACK = 1 << 30;

    /// The children are being cancelled, for any reason.
    private static final int ANY_STOPPING = CANCELLING | EXPIRING | MOVING;
    /// The call must stop, for any reason.
    static final int ANY_STOPPED = CANCELLED | EXPIRED | MOVED;

    static final long STOP_LOOK_NANOS = 200_000;

    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(Lifecycle.class, "state", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private volatile int state;

    /// Sets bits.
    ///
    /// @return all bits before the change
    final int setBits(int bits) {
        return (int) STATE.getAndBitwiseOr(this, bits);
    }

    /// Clears bits.
    ///
    /// @return all bits before the change
    final int clearBits(int bits) {
        return (int) STATE.getAndBitwiseAnd(this, ~bits);
    }

    /// Whether any of the bits is set.
    final boolean has(int bits) {
        return (state & bits) != 0;
    }

    /// Clears a bit that several threads may try to clear.
    ///
    /// @return true if this call cleared the bit
    final boolean take(int bit) {
        return has(bit) && (clearBits(bit) & bit) != 0;
    }

    /// Announces that the call must stop.
    ///
    /// @param bits the first bits of a reason
    /// @return false if another reason came first, or the call has ended
    final boolean announce(int bits) {
        while (true) {
            int now = state;
            if ((now & (ENDED | ANY_STOPPING)) != 0) {
                return false;
            }
            if (STATE.compareAndSet(this, now, now | bits)) {
                return true;
            }
        }
    }

    /// Claims the right to report the outcome.
    ///
    /// @return true only for the first caller
    final boolean claimEnd() {
        return (setBits(ENDED) & ENDED) == 0;
    }

    final boolean isStarted() {
        return has(STARTED);
    }

    final boolean hasEnded() {
        return has(ENDED);
    }

    /// Whether the call was asked to stop, or is about to be.
    final boolean isStopping() {
        return has(ANY_STOPPING);
    }

    /// Whether another node will continue from the checkpoint.
    final boolean isMoving() {
        return has(MOVING);
    }

    /// Whether the function waits for another call, or did so a moment ago.
    final boolean isBlocked() {
        return has(BLOCKED);
    }

    /// Whether the call runs without any limit.
    final boolean isUngated() {
        return has(UNGATED);
    }

    @Override
    public final boolean isRequested() {
        return has(ANY_STOPPED | NOTIFYING) && awaitListeners();
    }

    /// Waits for the listeners of the call, because code that sees the request may rely on them. This takes at most
    /// their time limit.
    ///
    /// @return true
    private boolean awaitListeners() {
        while (has(NOTIFYING) && !CancelListeners.isCurrent() && !NodeThread.isCurrent()) {
            LockSupport.parkNanos(STOP_LOOK_NANOS);
        }
        return true;
    }

    @Override
    public final Optional<Reason> reason() {
        if (!isRequested()) {
            return Optional.empty();
        }
        return Optional.of(
                has(EXPIRED | EXPIRING)
                        ? Reason.DEADLINE
                        : has(MOVING) ? Reason.MOVED : has(EVICTING) ? Reason.EVICTED : Reason.CANCELLED);
    }
}
