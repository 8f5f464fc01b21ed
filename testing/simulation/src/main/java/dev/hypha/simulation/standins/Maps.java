package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Changes of maps. `ConcurrentHashMap` calls functions within a real monitor, which no other thread may wait for.
public final class Maps {
    private Maps() {}

    @Replaces(Map.class)
    public static <K, V> @Nullable V computeIfAbsent(Map<K, V> map, K key, Function<K, V> function) {
        return locked(map, () -> map.computeIfAbsent(key, function));
    }

    @Replaces(Map.class)
    public static <K, V> @Nullable V computeIfPresent(Map<K, V> map, K key, BiFunction<K, V, V> function) {
        return locked(map, () -> map.computeIfPresent(key, function));
    }

    @Replaces(Map.class)
    public static <K, V> @Nullable V compute(Map<K, V> map, K key, BiFunction<K, @Nullable V, V> function) {
        return locked(map, () -> map.compute(key, function));
    }

    @Replaces(Map.class)
    public static <K, V> @Nullable V merge(Map<K, V> map, K key, V value, BiFunction<V, V, V> function) {
        return locked(map, () -> map.merge(key, value, function));
    }

    @Replaces(Map.class)
    public static <K, V> @Nullable V put(Map<K, V> map, K key, V value) {
        return locked(map, () -> map.put(key, value));
    }

    @Replaces(Map.class)
    public static <K, V> @Nullable V remove(Map<K, V> map, K key) {
        return locked(map, () -> map.remove(key));
    }

    /// The function passes no point, but may have to wait for a lock. Others then wait for a simulated monitor.
    private static <V> @Nullable V locked(Map<?, ?> map, Supplier<@Nullable V> change) {
        if (!(map instanceof ConcurrentHashMap)) {
            return change.get();
        }
        Monitors.enter(map.keySet());
        try {
            return Scheduler.current().thread().<@Nullable V>atomically(change);
        } finally {
            Monitors.exit(map.keySet());
        }
    }
}
