package dev.hypha.core;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Lends out the slots of calls that wait for their children through futures that are not Hypha's, such as
/// `CompletableFuture.allOf`. Nothing reports such a wait, so this looks at the threads of the calls that have used
/// `asStage`, while other calls wait in the queue.
final class FutureWaits {
    /// What a thread parks on in `CompletableFuture.get` and `join`.
    private static final String BLOCKER = "java.util.concurrent.CompletableFuture$Signaller";

    private final IntSupplier queuedCalls;
    private final Set<Execution> watched = ConcurrentHashMap.newKeySet();
    /// Used only by the thread of the timers.
    private final Set<Execution> lent = new HashSet<>();

    FutureWaits(IntSupplier queuedCalls) {
        this.queuedCalls = queuedCalls;
    }

    void watch(Execution execution) {
        if (!execution.isInline()) {
            watched.add(execution);
        }
    }

    /// Called every tick.
    void look() {
        boolean isNeeded = queuedCalls.getAsInt() > 0;
        watched.removeIf(each -> {
            if (lent.contains(each)) {
                if (each.hasEnded() || !waitsForChildren(each)) {
                    lent.remove(each);
                    each.unblocked();
                }
            } else if (isNeeded && !each.isBlocked() && !each.hasEnded() && waitsForChildren(each)) {
                lent.add(each);
                each.blocked();
            }
            return each.hasEnded() && !lent.contains(each);
        });
    }

    private static boolean waitsForChildren(Execution execution) {
        @Nullable Thread thread = execution.thread();
        @Nullable Object blocker = thread == null ? null : LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getName().equals(BLOCKER) && execution.hasChildren();
    }
}
