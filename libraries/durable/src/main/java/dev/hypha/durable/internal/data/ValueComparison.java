package dev.hypha.durable.internal.data;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares stored arguments with those of today's code. Arrays count by their elements, the order of sets and maps
/// does not count, and neither does a field that the stored version of a class lacks.
final class ValueComparison {
    private final Map<Class<?>, Set<String>> storedFields;
    private final ValueCodec values;

    ValueComparison(Map<Class<?>, Set<String>> storedFields, ValueCodec values) {
        this.storedFields = storedFields;
        this.values = values;
    }

    /// Compares the parameters that both functions have: by their names, or else by their positions.
    ///
    /// @return the name of the first that differs; never a value, which operators may not see
    Optional<String> firstDifference(Object stored, Object given) {
        if (!stored.getClass().isRecord() || !given.getClass().isRecord()) {
            return same(stored, given) ? Optional.empty() : Optional.of("the argument");
        }
        List<Field> before = fieldsOf(stored.getClass());
        List<Field> now = fieldsOf(given.getClass());
        for (int at = 0; at < before.size(); at++) {
            Field old = before.get(at);
            Optional<Field> byPosition = now.stream().skip(at).findFirst();
            Optional<Field> counterpart = now.stream()
                    .filter(each -> each.getName().equals(old.getName()))
                    .findFirst()
                    .or(() -> byPosition);
            if (counterpart.isPresent() && !sameFields(old, stored, counterpart.get(), given)) {
                return Optional.of("'" + old.getName() + "'");
            }
        }
        return Optional.empty();
    }

    private boolean same(@Nullable Object stored, @Nullable Object given) {
        if (Objects.deepEquals(stored, given)) {
            return true;
        } else if (stored == null || given == null) {
            return false;
        }
        return switch (stored) {
            case Optional<?> one -> given instanceof Optional<?> other && same(one.orElse(null), other.orElse(null));
            case Set<?> one -> given instanceof Set<?> other && sameInAnyOrder(one, other);
            case Collection<?> one -> given instanceof Collection<?> other && same(one.toArray(), other.toArray());
            case Map<?, ?> one -> given instanceof Map<?, ?> other && sameMaps(one, other);
            case Map.Entry<?, ?> one ->
                given instanceof Map.Entry<?, ?> other
                        && same(one.getKey(), other.getKey())
                        && same(one.getValue(), other.getValue());
            case Object[] one ->
                given instanceof Object[] other
                        && one.length == other.length
                        && IntStream.range(0, one.length).allMatch(at -> same(one[at], other[at]));
            default -> stored.getClass() == given.getClass() && sameObjects(stored, given);
        };
    }

    private boolean sameMaps(Map<?, ?> stored, Map<?, ?> given) {
        return stored.keySet().equals(given.keySet())
                ? stored.entrySet().stream().allMatch(each -> same(each.getValue(), given.get(each.getKey())))
                : sameInAnyOrder(stored.entrySet(), given.entrySet());
    }

    private boolean sameInAnyOrder(Collection<?> stored, Collection<?> given) {
        List<?> left = new ArrayList<>(given);
        for (Object each : stored) {
            OptionalInt match = IntStream.range(0, left.size())
                    .filter(at -> same(each, left.get(at)))
                    .findFirst();
            if (match.isEmpty()) {
                return false;
            }
            left.remove(match.getAsInt());
        }
        return left.isEmpty();
    }

    private boolean sameObjects(Object stored, Object given) {
        Set<String> known = storedFields.getOrDefault(stored.getClass(), Set.of());
        if (!known.isEmpty()) {
            return fieldsOf(stored.getClass()).stream()
                    .filter(each -> known.contains(each.getName()))
                    .allMatch(each -> sameFields(each, stored, each, given));
        }
        return bytesOf(stored).equals(bytesOf(given));
    }

    private ByteBuffer bytesOf(Object value) {
        WireWriter out = new WireWriter(values, ByteBuffer.allocate(Long.BYTES));
        values.write(value, out);
        return out.buffer().flip();
    }

    private boolean sameFields(Field one, Object stored, Field other, Object given) {
        try {
            return one.trySetAccessible() && other.trySetAccessible() && same(one.get(stored), other.get(given));
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(each -> !Modifier.isStatic(each.getModifiers()))
                .toList();
    }
}
