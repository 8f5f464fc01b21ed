package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Random numbers, and the orders of collections that would differ from process to process.
public final class Chance {
    /// The hashes that static initializers have asked for, as their tables outlive a seed.
    private static final IdentityHashMap<Object, Integer> LASTING = new IdentityHashMap<>();

    private final IdentityHashMap<Object, Integer> hashes = new IdentityHashMap<>();
    private final IdentityHashMap<Class<?>, Integer> counts = new IdentityHashMap<>();

    private Chance() {}

    /// Stands in for `ThreadLocalRandom.current()`.
    public static Random random() {
        return Scheduler.current().random();
    }

    /// Is the argument for a generator that its program makes without one.
    public static long seed() {
        return random().nextLong();
    }

    @Replaces(SecureRandom.class)
    public static long nextLong(SecureRandom generator) {
        return random().nextLong();
    }

    @Replaces(SecureRandom.class)
    public static int nextInt(SecureRandom generator) {
        return random().nextInt();
    }

    @Replaces(System.class)
    public static int identityHashCode(Object object) {
        int ofClass = object.getClass().getName().hashCode();
        if (Scheduler.current().isInitializing() || LASTING.containsKey(object)) {
            return LASTING.computeIfAbsent(object, _ -> ofClass);
        }
        Chance own = Scheduler.current().state(Chance.class, Chance::new);
        return own.hashes.computeIfAbsent(
                object, _ -> ofClass + own.counts.merge(object.getClass(), 1, Integer::sum) - 1);
    }

    @Replaces(Map.class)
    public static <K, V> Map<K, V> copyOf(Map<K, V> map) {
        return map.size() < 2 ? Map.copyOf(map) : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    @Replaces(Set.class)
    public static <T> Set<T> copyOf(Collection<T> elements) {
        return elements.size() < 2 ? Set.copyOf(elements) : Collections.unmodifiableSet(new LinkedHashSet<>(elements));
    }

    /// Gives the result of `Map.of` a fixed order.
    public static <K, V> Map<K, V> ordered(Map<K, V> map) {
        Map<K, V> copy = new LinkedHashMap<>();
        map.entrySet().stream()
                .sorted(Comparator.comparing(each -> String.valueOf(each.getKey())))
                .forEachOrdered(each -> copy.put(each.getKey(), each.getValue()));
        return Collections.unmodifiableMap(copy);
    }

    /// Gives the result of `Set.of` a fixed order.
    public static <T> Set<T> ordered(Set<T> set) {
        return copyOf(set.stream().sorted(Comparator.comparing(String::valueOf)).toList());
    }
}
