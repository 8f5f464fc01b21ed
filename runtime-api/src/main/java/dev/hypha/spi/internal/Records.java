package dev.hypha.spi.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and creates records of any class.
public final class Records {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (RecordComponent each : type.getRecordComponents()) {
                try {
                    fields.add(type.getDeclaredField(each.getName()));
                } catch (NoSuchFieldException e) {
                    throw new IllegalStateException("each component of " + type + " has a field", e);
                }
                var _ = fields.getLast().trySetAccessible();
            }
            return List.copyOf(fields);
        }
    };

    private Records() {}

    /// The names of the components, in their order.
    public static List<String> names(Record record) {
        return FIELDS.get(record.getClass()).stream().map(Field::getName).toList();
    }

    /// The values of the fields, in a new array. Accessors are not called.
    ///
    /// @throws IllegalAccessException if the module of the record is closed
    public static @Nullable Object[] values(Record record) throws IllegalAccessException {
        List<Field> fields = FIELDS.get(record.getClass());
        @Nullable Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).get(record);
        }
        return values;
    }

    /// A record of the same class with other values.
    public static Record with(Record record, @Nullable Object[] values) throws ReflectiveOperationException {
        Constructor<? extends Record> canonical = record.getClass()
                .getDeclaredConstructor(FIELDS.get(record.getClass()).stream()
                        .map(Field::getType)
                        .toArray(Class<?>[]::new));
        var _ = canonical.trySetAccessible();
        return canonical.newInstance(values);
    }
}
