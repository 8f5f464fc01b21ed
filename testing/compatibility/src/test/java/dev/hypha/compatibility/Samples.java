package dev.hypha.compatibility;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes values of a type of message, which together contain each alternative, each constant and each empty `Optional`
/// below it. Texts and numbers follow from the names of their components, so that no two can change places unnoticed.
///
/// @param chosen the class that stands for each open interface
/// @param given values of the types whose constructors refuse made-up ones
record Samples(Map<Class<?>, Class<?>> chosen, List<Object> given) {
    /// Texts that constructors check.
    private static final Map<String, String> TEXTS = Map.of("space", "shop", "lock", "shop/stock");

    /// The released names of records and components that were renamed since. Only a name that is not part of the
    /// bytes may change; the comparison of messages fails for any other.
    private static final Map<String, String> RELEASED_NAMES =
            Map.of("BootstrapConfig", "Charter", "bootstrap", "charter");

    List<Object> of(Class<?> root) {
        return of(root, "", List.of());
    }

    private List<Object> of(Type type, String name, List<Class<?>> around) {
        if (type instanceof ParameterizedType generic) {
            return containers(generic, name, around);
        }
        Class<?> plain = chosen.getOrDefault(type, (Class<?>) type);
        if (given.stream().anyMatch(plain::isInstance)) {
            return given.stream().filter(plain::isInstance).toList();
        } else if (Collections.frequency(around, plain) > (plain.isSealed() ? 1 : 0)) {
            return List.of(); // it contains itself
        }
        List<Class<?>> deeper = Stream.concat(around.stream(), Stream.of(plain)).toList();
        if (plain.isEnum()) {
            return List.of((Object[]) plain.getEnumConstants());
        } else if (plain.isSealed()) {
            return Stream.of(plain.getPermittedSubclasses())
                    .flatMap(each -> of(each, name, deeper).stream())
                    .toList();
        }
        return plain.isRecord() ? records(plain, name, deeper) : List.of(scalar(plain, name));
    }

    private List<Object> containers(ParameterizedType type, String name, List<Class<?>> around) {
        Type[] arguments = type.getActualTypeArguments();
        List<Object> all = new ArrayList<>();
        for (Object each : of(arguments[arguments.length - 1], name, around)) {
            all.add(
                    switch (((Class<?>) type.getRawType()).getSimpleName()) {
                        case "Optional" -> Optional.of(each);
                        case "Map" ->
                            Map.of(of(arguments[0], name + "-key", around).getFirst(), each);
                        case "Set" -> Set.of(each);
                        default -> List.of(each);
                    });
        }
        if (type.getRawType() == Optional.class) {
            all.add(Optional.empty());
        }
        return all;
    }

    private List<Object> records(Class<?> type, String name, List<Class<?>> around) {
        List<List<Object>> choices = Stream.of(type.getRecordComponents())
                .map(each -> of(each.getGenericType(), isId(type) ? name : each.getName(), around))
                .toList();
        return IntStream.range(0, choices.stream().mapToInt(List::size).max().orElse(1))
                .mapToObj(i -> create(
                        type,
                        choices.stream().map(each -> each.get(i % each.size())).toArray()))
                .toList();
    }

    private static boolean isId(Class<?> type) {
        return type.getSimpleName().equals("NodeId");
    }

    private static Object create(Class<?> type, Object[] components) {
        try {
            return new Reflected(type).create(components).value();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("there is no sample of " + type + " with " + List.of(components), e);
        }
    }

    private static Object scalar(Class<?> type, String name) {
        int number = 1 + Math.floorMod(name.hashCode(), 200);
        return switch (type.getSimpleName()) {
            case "String" -> TEXTS.getOrDefault(name, name);
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number << 32;
            case "double", "Double" -> number / 256.0;
            case "boolean", "Boolean" -> true;
            case "byte[]" -> new byte[] {(byte) number};
            case "Duration" -> Duration.ofMillis(1001L * number);
            case "Instant" -> Instant.ofEpochMilli(1_700_000_000_000L + number);
            default -> throw new AssertionError("there is no sample of " + type + " for '" + name + "'");
        };
    }

    /// The content of a value as texts by path, which can be compared with a value of another version.
    static Map<String, String> content(Object value) {
        Map<String, String> content = new TreeMap<>();
        walk("", value, (path, part) -> content.put(path, label(part)));
        return content;
    }

    /// The names of the records and constants in a value.
    static Set<String> alternatives(Object value) {
        Set<String> names = new LinkedHashSet<>();
        walk("", value, (_, part) -> {
            if (part instanceof Enum<?> constant) {
                names.add(shortName(constant.getDeclaringClass()) + "." + constant.name());
            } else if (part instanceof Record) {
                names.add(shortName(part.getClass()));
            }
        });
        return names;
    }

    private static String shortName(Class<?> type) {
        return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    }

    private static String releasedName(String name) {
        return RELEASED_NAMES.getOrDefault(name, name);
    }

    private static String label(Object part) {
        return switch (part) {
            case null -> "null";
            case Record _ -> releasedName(part.getClass().getSimpleName());
            case Optional<?> optional -> optional.isPresent() ? "present" : "empty";
            case byte[] bytes -> Arrays.toString(bytes);
            case Collection<?> elements -> elements.size() + " elements";
            case Map<?, ?> entries -> entries.size() + " entries";
            default -> part.toString();
        };
    }

    private static void walk(String path, Object value, BiConsumer<String, Object> visitor) {
        visitor.accept(path, value);
        switch (value) {
            case Record _ -> {
                for (RecordComponent each : value.getClass().getRecordComponents()) {
                    walk(path + "." + releasedName(each.getName()), read(each.getAccessor(), value), visitor);
                }
            }
            case Optional<?> optional -> optional.ifPresent(each -> walk(path + "?", each, visitor));
            case Collection<?> elements -> {
                Object[] all = elements.toArray();
                IntStream.range(0, all.length).forEach(i -> walk(path + "[" + i + "]", all[i], visitor));
            }
            case Map<?, ?> entries -> entries.forEach((key, each) -> walk(path + "[" + key + "]", each, visitor));
            case null, default -> {}
        }
    }

    private static Object read(Method accessor, Object record) {
        try {
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
