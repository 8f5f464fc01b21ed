package dev.hypha.sql;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes records of rows. No value is rounded or cut on its way, except into a `double` or a `Duration`.
final class RecordMapping<R extends Record> {
    private final RecordComponent[] components;
    private final int[] positions;
    private final Constructor<R> constructor;

    RecordMapping(Class<R> type, List<Column> columns) {
        components = type.getRecordComponents();
        positions = Stream.of(components)
                .mapToInt(each -> positionOf(each, columns))
                .toArray();
        try {
            constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every record has a canonical constructor", e);
        }
        if (!constructor.trySetAccessible()) {
            throw SqlException.Kind.MAPPING.because(type.getName() + " cannot be created; make it public");
        }
    }

    private static int positionOf(RecordComponent component, List<Column> columns) {
        int[] found = IntStream.range(0, columns.size())
                .filter(each -> bare(columns.get(each).name()).equals(bare(component.getName())))
                .toArray();
        if (found.length != 1) {
            throw SqlException.Kind.MAPPING.because(
                    nameOf(component) + " needs one column of its name, but the columns are "
                            + columns.stream().map(Column::name).toList() + "; name one with 'as'");
        }
        return found[0];
    }

    private static String bare(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static String nameOf(RecordComponent component) {
        return component.getDeclaringRecord().getSimpleName() + "." + component.getName();
    }

    R of(List<@Nullable Object> row) {
        Object[] arguments = new Object[components.length];
        for (int each = 0; each < arguments.length; each++) {
            @Nullable Object value = row.get(positions[each]);
            try {
                arguments[each] = convert(value, components[each].getGenericType());
            } catch (ArithmeticException | IllegalArgumentException e) {
                throw SqlException.Kind.MAPPING.because(nameOf(components[each]) + " of type "
                        + components[each].getGenericType().getTypeName() + " cannot hold "
                        + (value == null
                                ? "NULL; make it an Optional, or use coalesce"
                                : "the " + value.getClass().getSimpleName() + " '" + value
                                        + "'; change its type, or cast the column"));
            }
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            SqlException refused = SqlException.Kind.MAPPING.because("the constructor of " + constructor.getName()
                    + " refuses a row: " + Objects.requireNonNullElse(e.getCause(), e));
            refused.initCause(e.getCause());
            throw refused;
        }
    }

    private static Object convert(@Nullable Object value, Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType().equals(Optional.class)) {
            return Optional.ofNullable(value).map(it -> convert(it, generic.getActualTypeArguments()[0]));
        }
        return switch (value) {
            case null -> throw new IllegalArgumentException();
            case List<?> list
            when type instanceof ParameterizedType generic
                    && generic.getRawType().equals(List.class) ->
                list.stream()
                        .map(each -> convert(each, generic.getActualTypeArguments()[0]))
                        .toList();
            case Map<?, ?> map
            when type instanceof ParameterizedType generic
                    && generic.getRawType().equals(Map.class) -> {
                Type[] types = generic.getActualTypeArguments();
                Map<Object, Object> converted = new LinkedHashMap<>();
                map.forEach((key, each) -> converted.put(convert(key, types[0]), convert(each, types[1])));
                yield Collections.unmodifiableMap(converted);
            }
            default -> {
                if (type instanceof Class<?> plain) {
                    yield convertPlain(
                            value, MethodType.methodType(plain).wrap().returnType());
                }
                throw new IllegalArgumentException();
            }
        };
    }

    private static Object convertPlain(Object value, Class<?> type) {
        return switch (value) {
            case Object _ when type.isInstance(value) -> value;
            case Number number when type == Double.class -> number.doubleValue();
            case Number number -> ofNumber(new BigDecimal(number.toString()), type);
            case String text when type == NodeId.class -> new NodeId(text);
            case String text when type == TaskId.class -> TaskId.parse(text);
            case String text
            when type.isEnum() ->
                Stream.of(type.getEnumConstants())
                        .filter(each -> ((Enum<?>) each).name().equals(text))
                        .findAny()
                        .orElseThrow(IllegalArgumentException::new);
            case LocalDateTime time when type == Instant.class -> time.toInstant(ZoneOffset.UTC);
            default -> throw new IllegalArgumentException();
        };
    }

    private static Object ofNumber(BigDecimal number, Class<?> type) {
        return switch (type.getName()) {
            case "java.lang.Long" -> number.longValueExact();
            case "java.lang.Integer" -> number.intValueExact();
            case "java.math.BigInteger" -> number.toBigIntegerExact();
            case "java.math.BigDecimal" -> number;
            case "java.time.Duration" ->
                Duration.ofNanos(number.movePointRight(9).toBigInteger().longValueExact());
            default -> throw new IllegalArgumentException();
        };
    }
}
