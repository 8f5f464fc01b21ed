package dev.hypha.pipeline;

import dev.hypha.blobs.internal.kept.BucketSources;
import dev.hypha.blobs.internal.kept.Location;
import dev.hypha.spi.internal.Records;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Finds and replaces each [Kept], [Buckets] and [Bucket] in arguments and results. The annotation processor allows
/// them only where this class looks.
final class References {
    private References() {}

    static boolean isReference(@Nullable Object value) {
        return value instanceof Kept || value instanceof Buckets || value instanceof Bucket;
    }

    /// Of a [Kept] or of [Buckets].
    static Location locationOf(Object reference) {
        return Location.parse(reference instanceof Kept<?> kept ? kept.key() : ((Buckets<?>) reference).key());
    }

    /// What all references to one value or one shuffle have in common.
    static String nameOf(Object reference) {
        return reference instanceof Bucket<?> bucket
                ? BucketSources.shuffleOf(bucket.key())
                : locationOf(reference).name();
    }

    /// A new reference of the same kind.
    static Object withKey(Object reference, String key) {
        return switch (reference) {
            case Bucket<?> bucket -> new Bucket<>(bucket.number(), key);
            case Buckets<?> _ -> new Buckets<>(key);
            default -> new Kept<>(key);
        };
    }

    /// The references by their places: the positions and keys that lead to each. A place is the same when the call
    /// runs again, although a map may then have another order.
    static Map<List<?>, Object> in(@Nullable Object value) {
        Map<List<?>, Object> found = new LinkedHashMap<>();
        var _ = replace(value, new ArrayList<>(), (place, reference) -> {
            found.put(new ArrayList<>(place), reference);
            return reference;
        });
        return found;
    }

    /// Copies what contains references, and shares the rest.
    static Object replace(Object value, UnaryOperator<Object> replacing) {
        return Objects.requireNonNull(replace(value, new ArrayList<>(), (_, reference) -> replacing.apply(reference)));
    }

    private interface Replacing extends BiFunction<List<?>, Object, Object> {}

    private static @Nullable Object replace(@Nullable Object value, List<@Nullable Object> place, Replacing replacing) {
        return switch (value) {
            case null -> null;
            case Object reference when isReference(reference) -> replacing.apply(place, reference);
            case Record record -> inRecord(record, place, replacing);
            case List<?> list -> {
                @Nullable Object[] elements = list.toArray();
                yield replaceAll(elements, index -> index, place, replacing)
                        ? new ArrayList<>(Arrays.asList(elements))
                        : list;
            }
            case Map<?, ?> map -> inMap(map, place, replacing);
            case Optional<?> optional -> {
                @Nullable Object[] content = {optional.orElse(null)};
                yield replaceAll(content, index -> index, place, replacing)
                        ? Optional.ofNullable(content[0])
                        : optional;
            }
            default -> value;
        };
    }

    private static Object inRecord(Record record, List<@Nullable Object> place, Replacing replacing) {
        try {
            @Nullable Object[] values = Records.values(record);
            return replaceAll(values, index -> index, place, replacing) ? Records.with(record, values) : record;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "HYP-PIPE-005 a pipeline cannot read or copy the record "
                            + record.getClass().getName() + "; open its package in module-info.java",
                    e);
        }
    }

    private static Object inMap(Map<?, ?> map, List<@Nullable Object> place, Replacing replacing) {
        @Nullable Object[] keys = map.keySet().toArray();
        @Nullable Object[] values = map.values().toArray();
        if (!replaceAll(values, index -> keys[index], place, replacing)) {
            return map;
        }
        @SuppressWarnings("unchecked") // it gets only the keys that it has compared before
        Map<@Nullable Object, @Nullable Object> copy = map instanceof SortedMap<?, ?> sorted
                ? new TreeMap<>((Comparator<@Nullable Object>) sorted.comparator())
                : new LinkedHashMap<>();
        for (int i = 0; i < keys.length; i++) {
            copy.put(keys[i], values[i]);
        }
        return copy;
    }

    /// Returns whether it has changed the array.
    @SuppressWarnings("ReferenceEquality") // an equal reference is a replacement too
    private static boolean replaceAll(
            @Nullable Object[] values,
            IntFunction<@Nullable Object> step,
            List<@Nullable Object> place,
            Replacing replacing) {
        boolean hasChanged = false;
        for (int i = 0; i < values.length; i++) {
            place.add(step.apply(i));
            @Nullable Object replaced = replace(values[i], place, replacing);
            place.removeLast();
            hasChanged |= replaced != values[i];
            values[i] = replaced;
        }
        return hasChanged;
    }
}
