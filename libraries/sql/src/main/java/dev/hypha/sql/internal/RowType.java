package dev.hypha.sql.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.sql.Column;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The columns of a record, and how to read them.
final class RowType {
    private final List<Column> columns = new ArrayList<>();
    private final Map<String, Method> accessors = new HashMap<>();

    RowType(Class<? extends Record> type) {
        for (RecordComponent each : type.getRecordComponents()) {
            String name = each.getName().replaceAll("\\p{Lu}", "_$0").toLowerCase(Locale.ROOT);
            columns.add(new Column(name, typeOf(each.getGenericType(), each)));
            Method accessor = each.getAccessor();
            accessor.setAccessible(true);
            accessors.put(name, accessor);
        }
    }

    private static String typeOf(Type type, RecordComponent component) {
        return switch (type.getTypeName()) {
            case "java.lang.String", "dev.hypha.NodeId", "dev.hypha.TaskId" -> "VARCHAR";
            case "int", "long", "java.lang.Integer", "java.lang.Long" -> "BIGINT";
            case "double", "java.lang.Double", "java.time.Duration" -> "DOUBLE";
            case "boolean", "java.lang.Boolean" -> "BOOLEAN";
            case "java.time.Instant" -> "TIMESTAMP WITH TIME ZONE";
            case "java.util.List<java.lang.String>" -> "VARCHAR[]";
            default ->
                switch (type) {
                    case Class<?> plain when plain.isEnum() -> "VARCHAR";
                    case ParameterizedType generic
                    when generic.getRawType().equals(Optional.class) ->
                        typeOf(generic.getActualTypeArguments()[0], component);
                    default ->
                        throw new IllegalArgumentException("a column cannot have the type " + type.getTypeName()
                                + " of " + component.getDeclaringRecord().getName() + "." + component.getName()
                                + "; dev.hypha.sql.spi.Table lists the types");
                };
        };
    }

    List<Column> columns() {
        return List.copyOf(columns);
    }

    /// Returns null also for a column that this version of the record lacks.
    @Nullable
    Object value(Record row, String column) {
        @Nullable Method accessor = accessors.get(column);
        try {
            return accessor == null ? null : plain(accessor.invoke(row));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the column " + column + " cannot be read", e);
        }
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> plain(optional.orElse(null));
            case Integer number -> number.longValue();
            case Duration time -> time.toMillis() / 1e3;
            case Enum<?> constant -> constant.name();
            case NodeId _, TaskId _ -> value.toString();
            default -> value;
        };
    }
}
