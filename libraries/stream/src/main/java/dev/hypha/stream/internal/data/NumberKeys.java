package dev.hypha.stream.internal.data;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives the numbers within a key one form for each value, because keys are compared by their bytes.
public final class NumberKeys {
    private static final ClassValue<RecordAccess> RECORDS = new ClassValue<>() {
        @Override
        protected RecordAccess computeValue(Class<?> type) {
            return new RecordAccess(type);
        }
    };

    /// Written without an exponent, a larger number would have more zeros than this.
    private static final int ZEROS_MAX = 100;

    private NumberKeys() {}

    /// Whether a type has a part of one of these classes.
    public static boolean has(Codec key, Class<?>... numbers) {
        Collection<String> types = new Shape().with("key", key).parts().values();
        return Stream.of(numbers)
                .map(Class::getSimpleName)
                .anyMatch(name -> types.stream().anyMatch(name::equalsIgnoreCase));
    }

    /// Replaces -0.0 with 0.0.
    ///
    /// @param ignoresScale whether 1.50 also becomes 1.5
    public static Object of(Object key, boolean ignoresScale) {
        return switch (key) {
            case Double number -> number + 0.0;
            case Float number -> number + 0.0f;
            case BigDecimal number when ignoresScale -> shortest(number);
            case Optional<?> optional -> optional.map(part -> of(part, ignoresScale));
            case List<?> list ->
                list.stream().map(part -> of(part, ignoresScale)).toList();
            case Record record -> ofRecord(record, ignoresScale);
            default -> key;
        };
    }

    private static BigDecimal shortest(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 && stripped.scale() >= -ZEROS_MAX ? stripped.setScale(0) : stripped;
    }

    private static Object ofRecord(Record record, boolean ignoresScale) {
        RecordAccess access = RECORDS.get(record.getClass());
        @Nullable Object[] parts = new Object[access.fields().size()];
        boolean isChanged = false;
        for (int field = 0; field < parts.length; field++) {
            Object part = access.get(record, field);
            parts[field] = part == null ? null : of(part, ignoresScale);
            isChanged |= !Objects.equals(part, parts[field]);
        }
        return isChanged ? access.create(parts) : record;
    }
}
