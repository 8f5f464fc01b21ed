package dev.hypha.core;

import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.callee.ThreadPool;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [ThreadPool] of each function that declares pooled threads. A pool ends with its unit, because the values
/// of its threads would keep the unit's classes in memory.
final class FunctionPools {
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    /// A function has one profile in each unit.
    private final Map<FunctionProfile, ThreadPool> pools = new ConcurrentHashMap<>();

    PooledThread borrow(Execution call) {
        return pools.computeIfAbsent(call.profile(), function -> {
                    call.unit.whenUninstalled(() -> close(function));
                    return new ThreadPool("hypha-pooled-" + call.function().name(), IDLE_MAX);
                })
                .borrow(call);
    }

    private void close(FunctionProfile function) {
        @Nullable ThreadPool pool = pools.remove(function);
        if (pool != null) {
            pool.close();
        }
    }

    /// Frees what the threads keep, as fewer calls alone would not.
    void heapWasFull() {
        pools.values().forEach(ThreadPool::retireAll);
    }

    void close() {
        pools.keySet().forEach(this::close);
    }
}
