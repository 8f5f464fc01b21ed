package dev.hypha.core;

import dev.hypha.Cancellation.Reason;
import dev.hypha.Failure;
import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.NodeThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Stops an [Execution] before its function returns. Its listeners run and its token is set, so that the function knows
/// why its children end. Then they are cancelled, and its thread is interrupted. After the grace period it is
/// abandoned.
final class Stops {
    private static final long LOOK_NANOS = 200_000;

    /// Longer than the listeners of a call may delay its interrupt.
    private static final Duration INTERRUPT_WAIT_MAX = Duration.ofSeconds(2);

    private Stops() {}

    /// Asks a call to stop.
    ///
    /// @return false if it has already ended, or was already asked to stop
    static boolean stop(Execution call, Reason why) {
        if (!call.state().stop(why)) {
            return false;
        }
        if (!notifiesFirst(call)) {
            stopWithDescendants(call);
        }
        return true;
    }

    /// Lets the listeners run, if the call has any. The stop continues after them.
    private static boolean notifiesFirst(Execution call) {
        @Nullable Family members = call.familyOrNull();
        List<Runnable> listeners = members == null ? List.of() : members.takeListeners();
        if (listeners.isEmpty()) {
            return false;
        }
        call.state().notifying();
        CancelListeners.run(call, listeners, () -> stopWithDescendants(call));
        return true;
    }

    /// Sets the tokens of a call and of its descendants on this node, then interrupts them, the innermost first. It
    /// keeps a list instead of calling itself, because calls may be nested deeper than a thread's stack.
    private static void stopWithDescendants(Execution call) {
        List<Execution> stopped = new ArrayList<>(List.of(call));
        List<Execution> running = new ArrayList<>();
        for (int i = 0; i < stopped.size(); i++) {
            Execution each = stopped.get(i);
            each.state().requested();
            if (each.hasEnded()) {
                continue;
            }
            cancelChildren(each, stopped);
            if (each.isStarted()) {
                running.add(each);
            } else {
                each.host.admission().withdraw(each);
            }
        }
        running.reversed().forEach(Stops::interrupt);
    }

    /// Cancels the children, and adds those to a list that run here and are left to be stopped.
    private static void cancelChildren(Execution parent, List<Execution> stopped) {
        @Nullable Family members = parent.familyOrNull();
        if (members == null) {
            return;
        }
        List<Runnable> late = members.takeListeners(); // the family may have been created meanwhile
        if (!late.isEmpty()) {
            CancelListeners.run(parent, late, () -> {});
        }
        for (ChildCall<?> child : members.children().all()) {
            @Nullable Execution here = child.requestCancel();
            if (here != null && here.state().stop(Reason.CANCELLED) && !notifiesFirst(here)) {
                stopped.add(here);
            }
        }
    }

    private static void interrupt(Execution call) {
        @Nullable Thread running = call.thread();
        if (running instanceof PooledThread pooled) {
            pooled.interruptFor(call);
        } else if (running != null && !call.hasEnded() && !call.isInline()) {
            running.interrupt();
        }
        call.state().interrupted();
        call.host.programs().stop(call);
        var unusedTimer = call.host
                .node()
                .timers()
                .afterMillis(
                        call.host.node().options().cancelGraceMillis(),
                        () -> Endings.abandon(call, failure(call, true)));
    }

    /// Whether a call fails even if its function returns a value, because that may be only a part of its result.
    static boolean discardsResult(Execution call) {
        @Nullable Family members = call.familyOrNull();
        return members != null
                && (AttemptLimit.failureOf(call) != null || (members.programs != null && call.isStopping()));
    }

    /// The failure of a call that was stopped.
    ///
    /// @param abandoned whether its function still runs
    static Failure failure(Execution call, boolean abandoned) {
        @Nullable Failure exceeded = AttemptLimit.failureOf(call);
        if (exceeded != null) {
            return exceeded;
        }
        boolean started = call.isStarted();
        return switch (Objects.requireNonNullElse(call.state().reason(), Reason.CANCELLED)) {
            case CANCELLED -> new Failure.Cancelled(started, abandoned);
            case DEADLINE ->
                new Failure.TimedOut(
                        started ? Failure.TimedOut.Phase.RUNNING : Failure.TimedOut.Phase.QUEUED, call.timeout());
            case MOVED ->
                started ? new Failure.Moved(call.node()) : call.host.node().draining();
            case EVICTED ->
                started
                        ? new Failure.Evicted(call.node(), call.family().evictedWhy())
                        : new Failure.NotStarted(call.family().evictedWhy());
        };
    }

    // ---- for the function

    /// Waits for the listeners of the call, because code that sees the request may rely on them. This takes at most
    /// their time limit.
    ///
    /// @return true
    static boolean awaitListeners(Execution call) {
        while (call.state().isNotifying() && !CancelListeners.isCurrent() && !NodeThread.isCurrent()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return true;
    }

    static boolean takeInterrupt(Execution call) {
        boolean interrupted = false;
        boolean getsOne = Thread.currentThread().equals(call.thread()) && !call.isInline();
        TimeLimit limit = TimeLimit.of(INTERRUPT_WAIT_MAX);
        while (getsOne && !call.state().isInterrupted() && !call.hasEnded() && !limit.isOver()) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return Thread.interrupted() || interrupted;
    }
}
