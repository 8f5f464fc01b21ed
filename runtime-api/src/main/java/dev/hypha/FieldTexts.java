package dev.hypha;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the values of an exception's fields into texts by path, and back. Only the declared types decide what is
/// made, so the texts name no class. `docs/protocol.md`, "Fields", has the format.
///
/// Add no types here: this is what older nodes read, and [FieldValues] gives all else to the codec.
final class FieldTexts {
    private static final String VALUE = "=";

    private static final int CHARS_MAX = 32 * 1024;
    private static final int PATH_CHARS_MAX = 256;

    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.ofEntries(
            Map.entry(String.class, text -> text),
            Map.entry(Boolean.class, Boolean::valueOf),
            Map.entry(Character.class, text -> text.charAt(0)),
            Map.entry(Byte.class, Byte::valueOf),
            Map.entry(Short.class, Short::valueOf),
            Map.entry(Integer.class, Integer::valueOf),
            Map.entry(Long.class, Long::valueOf),
            Map.entry(Float.class, Float::valueOf),
            Map.entry(Double.class, Double::valueOf),
            Map.entry(BigInteger.class, BigInteger::new),
            Map.entry(BigDecimal.class, BigDecimal::new),
            Map.entry(Instant.class, Instant::parse),
            Map.entry(Duration.class, Duration::parse),
            Map.entry(LocalDate.class, LocalDate::parse),
            Map.entry(LocalTime.class, LocalTime::parse),
            Map.entry(LocalDateTime.class, LocalDateTime::parse),
            Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
            Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
            Map.entry(UUID.class, UUID::fromString),
            Map.entry(URI.class, URI::create),
            Map.entry(Currency.class, Currency::getInstance));

    private final Map<String, String> texts;
    private int charsLeft = CHARS_MAX;

    FieldTexts(Map<String, String> texts) {
        this.texts = texts;
    }

    /// Adds a value, or nothing if its type or size does not fit this form.
    boolean tryPut(String path, Type type, Object value) {
        int charsBefore = charsLeft;
        try {
            write(path, type, value);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            texts.keySet().removeIf(each -> each.equals(path) || each.startsWith(path + "/"));
            charsLeft = charsBefore;
            return false;
        }
    }

    private void write(String path, Type type, @Nullable Object value) throws ReflectiveOperationException {
        if (value == null) {
            return;
        }
        Class<?> raw = raw(type);
        if (PARSERS.containsKey(boxed(raw)) || raw.isEnum()) {
            add(path, value instanceof Enum<?> constant ? constant.name() : value.toString());
        } else if (raw.isRecord()) {
            add(path, "");
            for (RecordComponent each : raw.getRecordComponents()) {
                Method accessor = each.getAccessor();
                accessor.setAccessible(true);
                write(path + "/" + each.getName(), each.getGenericType(), accessor.invoke(value));
            }
        } else {
            List<?> elements = elementsOf(raw, value);
            add(path, Integer.toString(elements.size()));
            for (int i = 0; i < elements.size(); i++) {
                write(path + "/" + i, elementType(type, i), elements.get(i));
            }
        }
    }

    /// Those of a map are its keys and values in turn.
    private List<?> elementsOf(Class<?> raw, Object value) {
        Stream<?> elements = switch (value) {
            case Collection<?> all
            when raw == List.class || raw == Set.class || raw == Collection.class -> all.stream();
            case Map<?, ?> map
            when raw == Map.class -> map.entrySet().stream().flatMap(each -> Stream.of(each.getKey(), each.getValue()));
            case Optional<?> optional when raw == Optional.class -> optional.stream();
            case Object array
            when raw.isArray() -> IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i));
            default -> throw new IllegalArgumentException(raw.getName());
        };
        List<?> first = elements.limit(CHARS_MAX + 1).toList();
        spend(first.size());
        return first;
    }

    private void add(String path, String text) {
        spend(path.length() > PATH_CHARS_MAX ? Integer.MAX_VALUE : path.length() + text.length());
        texts.put(path, VALUE + text);
    }

    private void spend(int chars) {
        if (chars < 0 || chars > charsLeft) {
            throw new IllegalArgumentException("its fields are too large");
        }
        charsLeft -= chars;
    }

    /// Makes a value. One that is absent is null, zero or false, as in a record of another version.
    @Nullable
    Object get(String path, Type type) throws ReflectiveOperationException {
        @Nullable String stored = texts.get(path);
        Class<?> raw = raw(type);
        if (stored == null) {
            return Array.get(Array.newInstance(raw, 1), 0);
        }
        if (!stored.startsWith(VALUE) || path.length() > PATH_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "its field " + path + " was not sent, because of its size or its type " + type.getTypeName()
                            + "; change the type, make the field transient, or upgrade a node of an older release");
        }
        String text = stored.substring(VALUE.length());
        spend(text.length());
        @Nullable Function<String, Object> parser = PARSERS.get(boxed(raw));
        if (parser != null) {
            return parse(path, text, parser);
        }
        if (raw.isEnum()) {
            return Stream.of(raw.getEnumConstants())
                    .filter(each -> ((Enum<?>) each).name().equals(text))
                    .findAny()
                    .orElseThrow(() ->
                            new IllegalArgumentException("its field " + path + " has the unknown constant " + text));
        }
        return raw.isRecord() ? getRecord(path, raw) : getElements(path, type, parse(path, text, Integer::valueOf));
    }

    /// The parser's own message would put the value into the log.
    private static <T> T parse(String path, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "its field " + path + " has another type on the node that has thrown it");
        }
    }

    private Object getRecord(String path, Class<?> type) throws ReflectiveOperationException {
        List<@Nullable Object> values = new ArrayList<>();
        for (RecordComponent each : type.getRecordComponents()) {
            values.add(get(path + "/" + each.getName(), each.getGenericType()));
        }
        Constructor<?> constructor = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values.toArray());
    }

    private Object getElements(String path, Type type, int count) throws ReflectiveOperationException {
        spend(count);
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            elements.add(get(path + "/" + i, elementType(type, i)));
        }
        Class<?> raw = raw(type);
        if (raw.isArray()) {
            Object array = Array.newInstance(raw.componentType(), count);
            IntStream.range(0, count).forEach(i -> Array.set(array, i, elements.get(i)));
            return array;
        } else if (raw == Map.class) {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < count; i += 2) {
                map.put(elements.get(i), elements.get(i + 1));
            }
            return map;
        } else if (raw == Optional.class) {
            return Optional.ofNullable(count == 0 ? null : elements.getFirst());
        }
        return raw == Set.class ? new LinkedHashSet<@Nullable Object>(elements) : elements;
    }

    private static Type elementType(Type type, int index) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Type argument = arguments[index % arguments.length];
            return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
        }
        return raw(type).isArray() ? raw(type).componentType() : Object.class;
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            default -> Object.class;
        };
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }
}
