package dev.hypha.graph.internal.shards;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds what a copy of a message has lost. `equals` does not tell that, as many classes have none.
final class CopyCheck {
    /// Objects may refer to each other.
    private static final int DEPTH_MAX = 4;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> kind) {
            return Stream.of(kind.getDeclaredFields())
                    .filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .filter(Field::trySetAccessible)
                    .toList();
        }
    };

    private CopyCheck() {}

    /// Returns false also where it cannot see into an object.
    static boolean differs(Object original, Object copy) {
        return differs(original, copy, DEPTH_MAX);
    }

    private static boolean differs(@Nullable Object original, @Nullable Object copy, int depth) {
        if (depth == 0 || Objects.deepEquals(original, copy)) {
            return false;
        } else if (original == null || copy == null) {
            return true;
        } else if (original instanceof List<?> some && copy instanceof List<?> others) {
            return differs(some.toArray(), others.toArray(), depth);
        } else if (original instanceof Object[] some && copy instanceof Object[] others) {
            return some.length != others.length
                    || IntStream.range(0, some.length).anyMatch(i -> differs(some[i], others[i], depth - 1));
        } else if (original instanceof Collection<?> some && copy instanceof Collection<?> others) {
            return some.size() != others.size();
        } else if (original instanceof Map<?, ?> some && copy instanceof Map<?, ?> others) {
            return some.size() != others.size();
        }
        Class<?> kind = original.getClass();
        return kind.isArray()
                || MessageCombiner.isSimple(kind)
                || (kind == copy.getClass()
                        && FIELDS.get(kind).stream()
                                .anyMatch(field -> differs(read(field, original), read(field, copy), depth - 1)));
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }
}
