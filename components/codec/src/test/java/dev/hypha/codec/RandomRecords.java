package dev.hypha.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;

/// Record types that a seed declares, and values of them. Most have a fixed form.
final class RandomRecords {
    private static final List<String> PRIMITIVES =
            List.of("boolean", "byte", "short", "char", "int", "long", "float", "double");

    private static final List<List<?>> LEAVES = List.of(
            List.of(true, false),
            List.of((byte) 0, Byte.MIN_VALUE, Byte.MAX_VALUE),
            List.of((short) 1, Short.MIN_VALUE, Short.MAX_VALUE),
            List.of('a', Character.MIN_VALUE, Character.MAX_VALUE),
            List.of(17, Integer.MIN_VALUE, Integer.MAX_VALUE),
            List.of(-1L, Long.MIN_VALUE, Long.MAX_VALUE),
            List.of(-0f, Float.NaN, Float.MIN_VALUE),
            List.of(-0d, Double.NaN, Double.NEGATIVE_INFINITY),
            List.of("", "tea", "café", "茶", "half " + Character.MIN_HIGH_SURROGATE),
            List.of(Instant.EPOCH, Instant.MIN, Instant.MAX),
            List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofSeconds(Long.MIN_VALUE)),
            List.of(LocalDate.EPOCH, LocalDate.MIN, LocalDate.MAX),
            List.of(LocalTime.NOON, LocalTime.MIN, LocalTime.MAX),
            List.of(LocalDateTime.MIN, LocalDateTime.MAX),
            List.of(OffsetDateTime.MIN, OffsetDateTime.MAX),
            List.of(new UUID(0, 0), new UUID(-1, 1)),
            List.of(new BigDecimal("0.00"), new BigDecimal("-1e30"), new BigDecimal("9".repeat(30))));

    private final SplittableRandom random;
    private final List<String> names = new ArrayList<>(List.of("Size"));
    private final StringBuilder source = new StringBuilder("package drawn; import java.util.*; public class Types {\n");
    private final Compiled classes;

    RandomRecords(long seed, int count) {
        random = new SplittableRandom(seed);
        source.append(access()).append("enum Size { SMALL, LARGE {} }\n");
        for (int each = 0; each < count; each++) {
            source.append("%srecord R%d(%s) {}\n".formatted(access(), each, components()));
            names.add("R" + each);
        }
        classes = new Compiled("drawn.Types", source.append('}').toString());
    }

    List<Class<?>> types() {
        return names.stream()
                .<Class<?>>map(each -> classes.type("drawn.Types$" + each))
                .toList();
    }

    String source() {
        return source.toString();
    }

    private String access() {
        return anyOf(List.of("public ", "", "private "));
    }

    private String components() {
        StringJoiner components = new StringJoiner(", ");
        for (int left = random.nextInt(4); left > 0; left--) {
            components.add((oneIn(4) ? anyOf(PRIMITIVES) : typeName(3)) + " c" + left);
        }
        if (oneIn(2)) {
            components.add(
                    anyOf(oneIn(3) ? List.of("Object", leafName(), "int[]", anyOf(names)) : PRIMITIVES) + "... rest");
        }
        return components.toString();
    }

    private String typeName(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0 -> leafName();
            case 1 -> anyOf(names);
            case 2 -> anyOf(PRIMITIVES) + "[]";
            case 3 -> "Set<" + keyName() + ">";
            case 4 -> "Optional<" + typeName(depth - 1) + ">";
            case 5, 6 -> "Map<" + keyName() + ", " + typeName(depth - 1) + ">";
            default -> "List<" + typeName(depth - 1) + ">";
        };
    }

    private String keyName() {
        return oneIn(4) ? anyOf(List.of("Size", "List<String>")) : leafName();
    }

    private String leafName() {
        return anyOf(LEAVES).getFirst().getClass().getName();
    }

    /// A value that is not null, though any of its parts may be.
    Object valueOf(Type type) {
        if (type instanceof ParameterizedType generic) {
            return containerOf(generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> plain = MethodType.methodType((Class<?>) type).wrap().returnType();
        if (plain.isRecord()) {
            return recordOf(plain);
        } else if (plain.isEnum()) {
            return anyOf(Arrays.asList(plain.getEnumConstants()));
        } else if (plain.isArray()) {
            Object array = Array.newInstance(plain.componentType(), random.nextInt(4));
            for (int each = 0; each < Array.getLength(array); each++) {
                Array.set(array, each, partOf(plain.componentType()));
            }
            return array;
        }
        return anyOf(anyOf(LEAVES.stream()
                .filter(each -> plain.isInstance(each.getFirst()))
                .toList()));
    }

    private Object partOf(Type type) {
        boolean isPrimitive = type instanceof Class<?> plain && plain.isPrimitive();
        return !isPrimitive && oneIn(4) ? null : valueOf(type);
    }

    private Object recordOf(Class<?> type) {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        try {
            return constructor.newInstance(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getGenericType)
                    .map(this::partOf)
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type.getName(), e);
        }
    }

    private Object containerOf(Type raw, Type[] arguments) {
        if (raw.equals(Optional.class)) {
            return Optional.ofNullable(partOf(arguments[0]));
        }
        List<Object> list = listOf(arguments[0]);
        if (raw.equals(List.class)) {
            return list;
        } else if (raw.equals(Set.class)) {
            Set<Object> set = oneIn(2) ? new HashSet<>(list) : new LinkedHashSet<>(list);
            return oneIn(2) && !set.contains(null) ? Set.copyOf(set) : set;
        }
        Map<Object, Object> map = oneIn(2) ? new HashMap<>() : new LinkedHashMap<>();
        list.forEach(key -> map.put(key, partOf(arguments[1])));
        if (oneIn(10)) {
            return Collections.unmodifiableMap(map);
        }
        return oneIn(2) && !map.containsKey(null) && !map.containsValue(null) ? Map.copyOf(map) : map;
    }

    @SuppressWarnings("JdkObsolete") // applications may have such collections
    List<Object> listOf(Type element) {
        List<Object> list =
                Stream.generate(() -> partOf(element)).limit(random.nextInt(4)).toList();
        return oneIn(6)
                ? anyOf(List.of(
                        new LinkedList<>(list),
                        new ArrayList<>(list).subList(0, list.size()),
                        Arrays.asList(list.toArray()),
                        Collections.unmodifiableList(list)))
                : anyOf(List.of(list, new ArrayList<>(list)));
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T anyOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
