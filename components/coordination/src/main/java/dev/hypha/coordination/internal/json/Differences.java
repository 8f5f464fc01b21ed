package dev.hypha.coordination.internal.json;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares a value with what was read from its JSON. Unlike `equals`, it accepts what cannot be equal by any format:
/// arrays with the same elements, objects of a class without `equals`, and what an annotation of Jackson changes on
/// purpose.
final class Differences {
    private static final ClassValue<Boolean> HAS_EQUALS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(type.getMethods())
                    .noneMatch(each -> each.getName().equals("equals") && each.getDeclaringClass() == Object.class);
        }
    };

    /// A free-form document. Programs rely on the values of its numbers, and cannot rely on their classes.
    private static final String DOCUMENT = "java.util.Map<java.lang.String, java.lang.Object>";

    private Differences() {}

    /// Describes the first difference, without the values, which may be secret.
    static Optional<String> between(@Nullable Object written, @Nullable Object read) {
        return at("it", written, read);
    }

    private static Optional<String> at(String path, @Nullable Object written, @Nullable Object read) {
        if (Objects.deepEquals(written, read)) {
            return Optional.empty();
        } else if (written == null || read == null) {
            return changed(path, written, read);
        }
        return switch (written) {
            case JsonNode _ when read instanceof JsonNode -> Optional.empty(); // its numbers only change their classes
            case Optional<?> one
            when read instanceof Optional<?> other -> at(path, one.orElse(null), other.orElse(null));
            case Object[] one
            when read instanceof Object[] other -> inOrder(path, Arrays.asList(one), Arrays.asList(other));
            case Set<?> one ->
                read instanceof Set<?> other ? inAnyOrder(path, one, other) : changed(path, written, read);
            case Collection<?> one when read instanceof Collection<?> other -> inOrder(path, one, other);
            case Map<?, ?> one when read instanceof Map<?, ?> other -> entries(path, one, other);
            case Record one when one.getClass() == read.getClass() -> components(path, one, read);
            default ->
                isAcceptable(written.getClass(), read.getClass()) ? Optional.empty() : changed(path, written, read);
        };
    }

    private static boolean isAcceptable(Class<?> written, Class<?> read) {
        boolean sameClass = read == written || (written.isAnonymousClass() && read == written.getSuperclass());
        return sameClass && !written.isArray() && (!HAS_EQUALS.get(written) || hasAnnotatedOrTransientParts(written));
    }

    private static boolean hasAnnotatedOrTransientParts(Class<?> type) {
        return Stream.<Class<?>>iterate(
                        type, each -> each != null && !each.getName().startsWith("java."), Class::getSuperclass)
                .anyMatch(each -> isAnnotated(each)
                        || Stream.of(each.getDeclaredMethods()).anyMatch(Differences::isAnnotated)
                        || Stream.of(each.getDeclaredFields())
                                .anyMatch(field -> isAnnotated(field) || Modifier.isTransient(field.getModifiers())));
    }

    /// Whether an annotation of Jackson decides how something is written. One that only names it does not count.
    static boolean isAnnotated(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> switch (each) {
            case JsonProperty property -> property.access() != JsonProperty.Access.AUTO;
            case JsonIgnoreProperties ignored -> ignored.value().length > 0;
            case JsonAlias _, JsonCreator _, JsonTypeName _, JsonPropertyOrder _ -> false;
            default -> each.annotationType().getName().startsWith("com.fasterxml.jackson.");
        });
    }

    private static Optional<String> components(String path, Record written, Object read) {
        if (isAnnotated(written.getClass())) {
            return Optional.empty();
        }
        for (RecordComponent component : written.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            if (isAnnotated(accessor) || !accessor.trySetAccessible()) {
                continue;
            }
            try {
                String part = path.equals("it") ? component.getName() : path + "." + component.getName();
                Optional<String> difference = at(part, accessor.invoke(written), accessor.invoke(read));
                if (difference.isPresent()
                        && component.getGenericType().getTypeName().contains(DOCUMENT)) {
                    difference = at(
                            part, withPlainNumbers(accessor.invoke(written)), withPlainNumbers(accessor.invoke(read)));
                }
                if (difference.isPresent()) {
                    return difference;
                }
            } catch (ReflectiveOperationException e) {
                return Optional.of(accessor.getName() + "() fails with " + e.getCause());
            }
        }
        return Optional.empty();
    }

    private static @Nullable Object withPlainNumbers(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Number number
            when Double.isFinite(number.doubleValue()) -> new BigDecimal(number.toString()).stripTrailingZeros();
            case Optional<?> optional -> optional.map(Differences::withPlainNumbers);
            case List<?> list ->
                list.stream()
                        .map(each -> Optional.ofNullable(withPlainNumbers(each)))
                        .toList();
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .collect(Collectors.toMap(
                                each -> Optional.ofNullable(each.getKey()),
                                each -> Optional.ofNullable(withPlainNumbers(each.getValue()))));
            default -> value;
        };
    }

    private static Optional<String> inOrder(String path, Collection<?> written, Collection<?> read) {
        if (written.size() != read.size()) {
            return Optional.of(path + " would have " + read.size() + " elements in place of " + written.size());
        }
        Iterator<?> others = read.iterator();
        return written.stream()
                .flatMap(each -> at("an element of " + path, each, others.next()).stream())
                .findFirst();
    }

    private static Optional<String> inAnyOrder(String path, Collection<?> written, Collection<?> read) {
        List<@Nullable Object> unmatched = new ArrayList<>(read);
        for (Object each : written) {
            OptionalInt match = IntStream.range(0, unmatched.size())
                    .filter(i -> at(path, each, unmatched.get(i)).isEmpty())
                    .findFirst();
            if (match.isEmpty()) {
                return at("an element of " + path, each, unmatched.isEmpty() ? null : unmatched.getFirst());
            }
            unmatched.remove(match.getAsInt());
        }
        return unmatched.isEmpty() ? Optional.empty() : Optional.of(path + " would have more elements");
    }

    private static Optional<String> entries(String path, Map<?, ?> written, Map<?, ?> read) {
        Map<?, ?> others = new HashMap<>(read); // a sorted map would throw for a key of another class
        if (!others.keySet().equals(new HashSet<>(written.keySet()))) {
            return inAnyOrder("the keys of " + path, written.keySet(), read.keySet());
        }
        return written.entrySet().stream()
                .flatMap(each -> at("a value of " + path, each.getValue(), others.get(each.getKey())).stream())
                .findFirst();
    }

    private static Optional<String> changed(String path, @Nullable Object written, @Nullable Object read) {
        return Optional.of(path + " would be read as "
                + (kind(written).equals(kind(read))
                        ? "another " + kind(read)
                        : kind(read) + " in place of " + kind(written)));
    }

    private static String kind(@Nullable Object value) {
        return value == null ? "null" : value.getClass().getTypeName();
    }
}
