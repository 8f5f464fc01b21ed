package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.InterruptibleCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// How a call that runs or waits on this node ends before its function returns: it is cancelled, expires, moves, is
/// evicted, given back or refused. If its function does not stop, it is abandoned. In all cases its slot and its
/// resources are given back once.
abstract class StoppableExecution extends ObservedExecution implements InterruptibleCall {
    /// Longer than the listeners of a call may delay its interrupt.
    private static final Duration INTERRUPT_WAIT_MAX = Duration.ofSeconds(2);

    /// The thread that runs the function. Written before [#STARTED] is set, and read only after that bit was seen.
    private @Nullable Thread thread;

    StoppableExecution(NodeParts node, Unit unit) {
        super(node, unit);
    }

    /// Reports a failure instead of a result. The caller of this method must have claimed the end.
    abstract void reportFailure(Failure failure);

    /// The timeout of the call, for messages.
    abstract Duration timeout();

    /// Removes the execution from the tables of unfinished calls.
    abstract void forget();

    /// Gives the processor back, if the call has one.
    abstract void returnProcessor();

    /// Sets the thread that runs the function. Called before the call starts.
    final void runsOn(Thread current) {
        thread = current;
    }

    /// The thread that runs the function. The call must have started.
    final @Nullable Thread thread() {
        return thread;
    }

    // ---- reasons to stop

    /// Asks the call to stop. First its token is set, so that the function knows why its children end; then they
    /// are cancelled, and the function's thread is interrupted. After the grace period the call is abandoned.
    final void cancel() {
        boolean unusedFirst = stop(CANCELLING, CANCELLED);
    }

    /// Stops the call, because its deadline has passed.
    final void expire() {
        boolean unusedFirst = stop(EXPIRING, EXPIRED);
    }

    /// Stops the call, because the node drains and another one will continue from the checkpoint.
    ///
    /// @return false if the call has already ended, or was already asked to stop
    final boolean move() {
        return stop(MOVING, MOVED);
    }

    /// Evicts the call because of a new taint of the node: a waiting call ends, a running one is cancelled.
    final void evict(String reason) {
        if (!hasEnded() && !isStopping()) {
            family().evicted(reason); // before the reason can be read
            boolean unusedFirst = stop(CANCELLING | EVICTING, CANCELLED);
        }
    }

    /// Evicts the call after the given time, which begins when an eviction is planned for the first time.
    final void evictAfter(long nanos, String reason) {
        family().evictAfter(nanos, node.timers(), () -> evict(reason));
        if (hasEnded()) {
            evictNever();
        }
    }

    /// Cancels a planned eviction.
    final void evictNever() {
        @Nullable Family members = familyOrNull();
        if (members != null) {
            members.evictNever();
        }
    }

    /// Asks the call to stop, in the two steps that [Lifecycle] describes.
    ///
    /// @param announced the first bits of the reason, set before the children are cancelled
    /// @param why the second bit of the reason
    private boolean stop(int announced, int why) {
        if (!announce(announced)) {
            return false;
        }
        if (!notifiesFirst(why)) {
            stopWithDescendants(why);
        }
        return true;
    }

    /// Lets the listeners run, if the call has any. The stop continues after them.
    private boolean notifiesFirst(int why) {
        @Nullable Family members = familyOrNull();
        List<Runnable> listeners = members == null ? List.of() : members.takeListeners();
        if (listeners.isEmpty()) {
            return false;
        }
        setBits(NOTIFYING);
        CancelListeners.run(this, listeners, () -> stopWithDescendants(why));
        return true;
    }

    /// Sets the tokens of this call and of its descendants on this node, then interrupts them, the innermost first. It
    /// keeps a list instead of calling itself, because calls may be nested deeper than a thread's stack.
    private void stopWithDescendants(int why) {
        List<StoppableExecution> stopped = new ArrayList<>(List.of(this));
        List<StoppableExecution> running = new ArrayList<>();
        for (int i = 0; i < stopped.size(); i++) {
            StoppableExecution each = stopped.get(i);
            int before = each.setBits(i == 0 ? why : CANCELLED);
            each.clearBits(NOTIFYING);
            if ((before & ENDED) != 0) {
                continue;
            }
            each.cancelChildren(stopped);
            if ((before & STARTED) == 0) {
                each.withdraw();
            } else {
                running.add(each);
            }
        }
        running.reversed().forEach(StoppableExecution::interrupt);
    }

    /// Cancels the children, and adds those to a list that run here and are left to be stopped.
    private void cancelChildren(List<StoppableExecution> stopped) {
        @Nullable Family members = familyOrNull();
        if (members == null) {
            return;
        }
        List<Runnable> late = members.takeListeners(); // the family may have been created meanwhile
        if (!late.isEmpty()) {
            CancelListeners.run(this, late, () -> {});
        }
        for (SpawnedCall<?> child : members.children()) {
            @Nullable StoppableExecution here = child.requestCancel();
            if (here != null && here.announce(CANCELLING) && !here.notifiesFirst(CANCELLED)) {
                stopped.add(here);
            }
        }
    }

    private void interrupt() {
        @Nullable Thread running = thread;
        if (running != null && !has(ENDED | INLINE)) {
            running.interrupt();
        }
        setBits(INTERRUPTED);
        var unusedTimer = node.timers().afterMillis(node.options().cancelGraceMillis(), this::abandon);
    }

    @Override
    public final boolean takeInterrupt() {
        boolean interrupted = false;
        long end = System.nanoTime() + INTERRUPT_WAIT_MAX.toNanos();
        while (Thread.currentThread().equals(thread)
                && !has(INTERRUPTED | ENDED | INLINE)
                && System.nanoTime() - end < 0) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(STOP_LOOK_NANOS);
        }
        return Thread.interrupted() || interrupted;
    }

    /// Takes a waiting call out of its queue without ending it. It gives back its slot and its resources.
    ///
    /// @return false if the call does not wait, or its caller does not know that
    final boolean suspend() {
        if (has(ORPHANED) || node.executions().processors().hasConsent((Execution) this)) {
            return false;
        }
        if (!leaveQueues()) {
            if (!take(AWAITING_PROCEED)) {
                return false;
            }
            if (!isUngated()) {
                node.executions().gate().leave();
            }
        }
        returnResources();
        return true;
    }

    /// Ends a call that waits in the queue or for PROCEED, because this node does not start it.
    ///
    /// @return false if the call does not wait
    final boolean giveBack(Failure why) {
        if (leaveQueues()) {
            refuse(why);
            return true;
        }
        if (!take(AWAITING_PROCEED)) {
            return false;
        }
        if (claimEnd()) {
            reportFailure(why);
            returnResources();
        }
        release();
        return true;
    }

    /// Ends a call that the node does not accept. The call must not hold a slot.
    final void refuse(Failure why) {
        if (claimEnd()) {
            reportFailure(why);
            returnResources();
            setBits(RELEASED);
            forget();
        }
    }

    /// Ends the call if it waits: in the queue, for the first call with its idempotency key, or for PROCEED.
    final void withdraw() {
        if (leaveQueues() || leaveFirst()) {
            endUnstarted();
            forget();
        } else if (take(AWAITING_PROCEED)) {
            endUnstarted();
            release();
        }
    }

    /// Removes the call from the queue in which it waits for a slot, a processor or resources.
    ///
    /// @return true if it was in a queue; the caller of this method must then end it
    private boolean leaveQueues() {
        return node.executions().leaveQueues((Execution) this);
    }

    /// Stops waiting for the outcome of another execution with the same idempotency key.
    ///
    /// @return true if the call waited for one; the caller of this method must then end it
    private boolean leaveFirst() {
        @Nullable Family members = familyOrNull();
        return members != null && members.leaveFirst(this);
    }

    private void abandon() {
        abandon(stopped(true, true));
    }

    /// Ends a running call without waiting for its function.
    final void abandon(Failure why) {
        if (claimEnd()) {
            reportFailure(why);
            release();
            @Nullable Family members = familyOrNull();
            if (members != null) {
                Thread.startVirtualThread(members::end); // it may have to wait for room in a connection
            }
            node.executions().processors().abandoned((Execution) this);
        }
    }

    /// Ends an execution that never started, such as one that was taken out of the queue.
    private void endUnstarted() {
        if (claimEnd()) {
            reportFailure(stopped(false, false));
            returnResources();
        }
    }

    /// The failure of a call that was stopped.
    ///
    /// @param started whether the function may have run
    /// @param abandoned whether it may still run
    final Failure stopped(boolean started, boolean abandoned) {
        @Nullable Family members = familyOrNull();
        if (has(EVICTING) && members != null) {
            String reason = members.evictedWhy();
            return started ? new Failure.Evicted(node(), reason) : new Failure.NotStarted(reason);
        }
        if (isMoving()) {
            return started ? new Failure.Moved(node.id()) : node.draining();
        }
        return has(EXPIRED | EXPIRING)
                ? new Failure.TimedOut(
                        started ? Failure.TimedOut.Phase.RUNNING : Failure.TimedOut.Phase.QUEUED, timeout())
                : new Failure.Cancelled(started, abandoned);
    }

    // ---- the slot and the resources

    /// Gives the slot back, at most once.
    final void release() {
        int before = markReleased();
        if ((before & RELEASED) == 0) {
            forget();
            if ((before & (INLINE | UNGATED | BLOCKED)) == 0) { // a call that lent out its slot holds none
                node.executions().gate().leave();
            }
        }
    }

    /// Waits for a thread of the call that is taking the slot back. Otherwise the slot could be returned before it is
    /// counted again.
    ///
    /// @return the bits before the change
    private int markReleased() {
        @Nullable Family members = familyOrNull();
        if (members == null) {
            return setBits(RELEASED);
        }
        synchronized (members) {
            return setBits(RELEASED);
        }
    }

    /// Gives the resources back, at most once. This happens when the thread has left the function, not when the
    /// function is abandoned.
    final void returnResources() {
        returnProcessor();
        if (take(RESERVED)) {
            node.executions().reservations().leave((Execution) this);
        }
    }
}
