package dev.hypha.core;

import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.inspection.CallRecorder;
import dev.hypha.spi.internal.ErrorGuard;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the function of a call on a [PooledThread]. A call that waits for its turn or for its caller holds none, so a
/// virtual thread reports the outcome if that could block. The pooled one goes straight on to the next call of its
/// batch.
final class PooledInvocation {
    private final Execution call;
    private final Runnable uncount;

    // Made in advance, because the function may fill the heap.
    private final Runnable invoking = this::invoke;
    private final Runnable ending = this::endOnVirtualThread;

    /// Null until the function has begun.
    private @Nullable Consumer<String> recording;

    private @Nullable Object returned;
    private @Nullable Throwable broken;

    private PooledInvocation(Execution call) {
        this.call = call;

        this.uncount = call.host.load().countDelegation(call.profile());
    }

    /// Hands a call to a pooled thread, unless it has to wait. Does not block.
    static void start(Execution call) {
        PooledInvocation invocation = new PooledInvocation(call);
        boolean isHandedOver = false;
        try {
            if (call.host.admission().confirm(call)) {
                call.host.pools().borrow(call).execute(invocation.invoking);
                isHandedOver = true;
            }
        } finally {
            if (!isHandedOver) {
                invocation.uncount.run();
            }
        }
    }

    /// Whether a call needs no virtual thread to start, because a pooled one passes its processor on to it.
    static boolean follows(Execution call) {
        return call.ticket != null
                && Thread.currentThread() instanceof PooledThread
                && call.function().declaredOptions().hasPooledThreads();
    }

    private void invoke() {
        PooledThread thread = (PooledThread) Thread.currentThread();
        boolean endsHere = false;
        try {
            if (call.begin(thread)) {
                recording = CallRecorder.begin(call);
                returned = Invocation.invokeObserved(call);
                thread.release(call); // first, or the next call would make another thread
                Sampling.makeRoom(call);
                endsHere = call.manyFollow && Invocation.isResult(returned) && call.canReportAtOnce();
                if (call.manyFollow && !endsHere) {
                    call.host.grants().advance();
                }
            }
        } catch (RuntimeException | Error e) {
            broken = e;
        } finally {
            thread.release(call);
            uncount.run();
            if (endsHere) {
                end();
            } else {
                ErrorGuard.untilMemory(ending);
            }
        }
    }

    private void endOnVirtualThread() {
        Execution.startThread(this::end);
    }

    private void end() {
        try {
            if (broken != null) {
                Endings.broke(call, broken);
            } else if (recording == null) {
                Endings.fail(call, Stops.failure(call, false));
            } else {
                recording.accept(Invocation.conclude(call, returned));
            }
        } catch (RuntimeException | Error e) {
            Endings.broke(call, e);
        }
    }
}
