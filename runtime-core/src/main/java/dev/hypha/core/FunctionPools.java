package dev.hypha.core;

import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.callee.ThreadPool;
import dev.hypha.core.internal.code.Unit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [ThreadPool] of each function that declares pooled threads. A pool ends with its unit, because the values
/// of its threads would keep the unit's classes in memory.
final class FunctionPools {
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    private record Key(Unit unit, long function) {}

    private final Map<Key, ThreadPool> pools = new ConcurrentHashMap<>();

    PooledThread borrow(Execution call) {
        return pools.computeIfAbsent(new Key(call.unit, call.function().id()), key -> {
                    key.unit().whenUninstalled(() -> close(key));
                    return new ThreadPool("hypha-pooled-" + call.function().name(), IDLE_MAX);
                })
                .borrow(call);
    }

    private void close(Key key) {
        @Nullable ThreadPool pool = pools.remove(key);
        if (pool != null) {
            pool.close();
        }
    }

    void close() {
        pools.keySet().forEach(this::close);
    }
}
