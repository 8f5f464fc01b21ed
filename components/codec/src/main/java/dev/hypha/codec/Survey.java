package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.BitSet;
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
    private final WireErrors refusals;
    private boolean learned;
    private long bytesMax = Long.MAX_VALUE;

    /// The least size of what was searched so far.
    private long bytes;

    Survey(TypeTable types, StandIns standIns, CodecLimits limits) {
        this.types = types;
        this.refusals = new WireErrors(limits);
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

    /// Searches a value before it is written, and gives up as soon as it is too large.
    void check(Object value, int limit) {
        bytesMax = limit;
        look(value, value.getClass().getSimpleName(), 0);
    }

    private void count(long more) {
        bytes += more;
        if (bytes > bytesMax) {
            throw WireErrors.limit("a value", bytes, "bytesMax", bytesMax);
        }
    }

    /// The least size of a value without the values in it, of which each takes a byte.
    private static long ownBytes(Object value) {
        return switch (value) {
            case CharSequence text -> text.length();
            case Collection<?> elements -> elements.size();
            case Map<?, ?> map -> map.size();
            case ByteBuffer buffer -> buffer.remaining();
            case BitSet bits -> bits.length() / Byte.SIZE;
            case Object array when array.getClass().isArray() -> Array.getLength(array);
            case Object message
            when ProtobufForm.isMessage(message.getClass()) ->
                (Integer) LibraryMethods.call(LibraryMethods.find(message.getClass(), "getSerializedSize"), message);
            default -> 0;
        };
    }

    private void look(@Nullable Object value, String path, int depth) {
        if (value == null || types.codecs().containsKey(value.getClass())) {
            return;
        }
        if (depth > depthMax) {
            throw refusals.depth();
        }
        Class<?> type = value.getClass();
        if (!types.contains(type)) {
            if (!standIns.learn(type)) {
                throw Remedies.refuse(type, path);
            }
            learned = true;
        }
        count(ownBytes(value));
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
            case Iterable<?> tree
            when types.formOf(type) instanceof JsonTreeForm form -> {
                count(
                        tree.iterator().hasNext() || !(form.toPlain(tree, depthMax) instanceof String text)
                                ? 1
                                : text.length());
                tree.forEach(child -> look(child, path, depth + 1));
            }
            default -> {
                if (types.applicationTypes().contains(type) && !type.isEnum()) {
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
                    count(1);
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
