package dev.hypha.core;

import dev.hypha.core.internal.caller.CallWaits;
import dev.hypha.core.internal.caller.WaitReason;
import dev.hypha.core.internal.inspection.CoarseClock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The spawned calls that wait for a node or for their next attempt, which no other table contains. Only the one thread
/// that places a call adds it. Thread safe.
final class PendingCalls {
    private final Set<SpawnedCall<?>> calls = ConcurrentHashMap.newKeySet();

    /// Adds a call.
    ///
    /// @return false if it has ended, for example because the node is closed
    boolean add(SpawnedCall<?> call, WaitReason reason) {
        call.extras().waits().begin(reason, call.node().clock().millis());
        calls.add(call);
        if (call.node().status().isClosed()) {
            call.nodeClosed();
        }
        if (call.isDone()) {
            calls.remove(call);
            return false;
        }
        return true;
    }

    void remove(SpawnedCall<?> call) {
        CallWaits waits = call.known().waits();
        if (waits.isPending()) {
            waits.end();
            calls.remove(call);
        }
    }

    Set<SpawnedCall<?>> all() {
        return calls;
    }

    /// Fails the calls, because the node has closed.
    void nodeClosed() {
        calls.forEach(SpawnedCall::nodeClosed);
    }

    /// How long a call has been pending.
    static long millisOf(SpawnedCall<?> call) {
        return CoarseClock.between(
                call.known().waits().sinceMillis(), call.node().clock().millis());
    }
}
