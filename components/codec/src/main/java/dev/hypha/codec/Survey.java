package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Searches a whole value for the reason why it could not be written. It is slow, but rarely needed.
///
/// New classes of collections are learned, so that another instance can write them. Everything else is refused with
/// an error that contains the path to it and a remedy.
final class Survey {
    private final TypeTable types;
    private final StandIns standIns;
    private final int depthMax;
    private boolean learned;

    Survey(TypeTable types, StandIns standIns, CodecLimits limits) {
        this.types = types;
        this.standIns = standIns;
        this.depthMax = limits.depthMax();
    }

    /// Searches a value.
    ///
    /// @return true if it can probably be written now
    /// @throws WireException if something inside it cannot be sent to other machines
    boolean explains(Object value) {
        look(value, value.getClass().getSimpleName(), 0);
        return learned;
    }

    private void look(@Nullable Object value, String path, int depth) {
        if (value == null || depth > depthMax) {
            return;
        }
        Class<?> type = value.getClass();
        if (!types.contains(type)) {
            if (!standIns.learn(type)) {
                throw Remedies.refuse(type, path);
            }
            learned = true;
        }
        switch (value) {
            case Map<?, ?> map -> {
                if (map instanceof SortedMap<?, ?> sorted) {
                    lookAtOrder(sorted.comparator(), type, path);
                }
                map.forEach((key, held) -> {
                    look(key, path + ".key", depth + 1);
                    look(held, path + ".value", depth + 1); // without the key: it may be secret, and the path is logged
                });
            }
            case Collection<?> elements -> {
                if (elements instanceof SortedSet<?> sorted) {
                    lookAtOrder(sorted.comparator(), type, path);
                } else if (elements instanceof PriorityQueue<?> queue) {
                    lookAtOrder(queue.comparator(), type, path);
                }
                lookAtAll(elements.toArray(), path, depth);
            }
            case Object[] elements -> lookAtAll(elements, path, depth);
            case Optional<?> optional -> look(optional.orElse(null), path, depth + 1);
            case Map.Entry<?, ?> entry
            when types.formOf(type) != null -> {
                look(entry.getKey(), path + ".key", depth + 1);
                look(entry.getValue(), path + ".value", depth + 1);
            }
            default -> {
                if (types.applicationTypes().contains(type) && !types.codecs().containsKey(type)) {
                    lookAtFields(value, path, depth);
                }
            }
        }
    }

    private void lookAtAll(@Nullable Object[] elements, String path, int depth) {
        for (int i = 0; i < elements.length; i++) {
            look(elements[i], path + '[' + i + ']', depth + 1);
        }
    }

    private void lookAtFields(Object value, String path, int depth) {
        for (@Nullable Class<?> owner = value.getClass(); owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                boolean skipped = Modifier.isStatic(field.getModifiers())
                        || Modifier.isTransient(field.getModifiers())
                        || field.getType().isPrimitive();
                if (!skipped && field.trySetAccessible()) {
                    look(get(field, value), path + '.' + field.getName(), depth + 1);
                }
            }
        }
    }

    private static @Nullable Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("accessible, but not accessible: " + field, e);
        }
    }

    private void lookAtOrder(@Nullable Comparator<?> order, Class<?> type, String path) {
        @Nullable Comparator<?> inner = order;
        while (inner != null && inner.getClass() == ComparatorSerializer.REVERSED) {
            inner = inner.reversed();
        }
        if (inner != null && !types.contains(inner.getClass())) {
            throw Remedies.refuseOrder(inner.getClass(), type, path);
        }
    }
}
