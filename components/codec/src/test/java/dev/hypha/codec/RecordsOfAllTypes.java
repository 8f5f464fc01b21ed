package dev.hypha.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Records with components of every type that a signature can mention, in two versions: the newer one has more
/// components, before and behind those of the older one.
///
/// The first letter of a component says what it is of the type with its number: `v` a value, `l` a list, `a` an array,
/// `m` a map, `o` an optional.
final class RecordsOfAllTypes {
    private static final int TYPES_EACH = 8;
    private static final List<Class<?>> PRIMITIVES = List.of(
            boolean.class, byte.class, char.class, short.class, int.class, long.class, float.class, double.class);

    private static final List<String> WITHIN = List.of(
            "java.util.List<%1$s> l%2$d",
            "%1$s[] a%2$d", "java.util.Map<String, %1$s> m%2$d", "java.util.Optional<%1$s> o%2$d");

    /// Admitted inside of values, but in no signature.
    private static final Set<Class<?>> NEVER_DECLARED = Set.of(
            Void.class, Object.class, Number.class, CharSequence.class, Comparable.class, Enum.class, Record.class);

    private final Random random;
    private final List<Object> values;

    /// @param random chooses among the values
    RecordsOfAllTypes(Random random) {
        this.random = random;
        values = new ArrayList<>(OddValues.all(random));
        List<Object> texts = values.stream().filter(String.class::isInstance).toList();
        Stream.of(OddContainers.around(texts), OddContainers.foreign(texts))
                .flatMap(List::stream)
                .filter(each -> RecordsOfAllTypes.holdsOnly(each, isOfDays(each.getClass())))
                .forEach(values::add);
    }

    /// The source of the records `odd.Records.R0`, `R1` and so on.
    ///
    /// @param turn which types are in lists, which in arrays, and so on
    static String source(int turn, String before, String behind) {
        List<String> components = new ArrayList<>();
        PRIMITIVES.forEach(each -> components.add("%1$s v%2$d, %1$s[] a%2$d".formatted(each, components.size())));
        Stream.of(JdkTypes.IMMUTABLE, JdkTypes.LEAVES, JdkTypes.CONTAINERS, JdkTypes.INTERFACES)
                .flatMap(Collection::stream)
                .filter(each -> Modifier.isPublic(each.getModifiers()) && !each.isArray() && !each.isMemberClass())
                .filter(each -> !NEVER_DECLARED.contains(each))
                .sorted(Comparator.comparing(Class::getName))
                .forEach(each -> components.add(componentsOf(each, components.size(), turn)));
        StringBuilder source = new StringBuilder("package odd; public class Records {\n");
        for (int i = 0; i < components.size(); i += TYPES_EACH) {
            List<String> some = components.subList(i, Math.min(i + TYPES_EACH, components.size()));
            source.append("public record R%d(%s%s%s) {}%n"
                    .formatted(i / TYPES_EACH, before, String.join(", ", some), behind));
        }
        return source.append('}').toString();
    }

    private static String componentsOf(Class<?> type, int number, int turn) {
        String key = isOfDays(type) ? "java.time.DayOfWeek" : "String";
        String name = type.getName()
                + switch (type.getTypeParameters().length) {
                    case 0 -> "";
                    case 1 -> '<' + key + '>';
                    default -> '<' + key + ", String>";
                };
        return ("%1$s v%2$d, " + WITHIN.get((number + turn) % WITHIN.size())).formatted(name, number);
    }

    private static boolean isOfDays(Class<?> type) {
        return type == EnumMap.class || EnumSet.class.isAssignableFrom(type);
    }

    /// Whether a collection or map has texts alone, or days of the week alone, as the records declare them.
    private static boolean holdsOnly(Object container, boolean days) {
        Collection<?> held = container instanceof Map<?, ?> map
                ? Stream.concat(map.keySet().stream(), days ? Stream.of() : map.values().stream())
                        .toList()
                : container instanceof Optional<?> optional ? optional.stream().toList() : (Collection<?>) container;
        return held.stream()
                .allMatch(each -> each == null || (days ? each instanceof DayOfWeek : each instanceof String));
    }

    /// A record with values that suit its components.
    Object make(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] arguments = new Object[components.length];
        Class<?>[] declared = new Class<?>[components.length];
        for (int i = 0; i < arguments.length; i++) {
            declared[i] = components[i].getType();
            arguments[i] = argument(type, components[i]);
        }
        try {
            return type.getConstructor(declared).newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(Arrays.toString(arguments), e);
        }
    }

    private Object argument(Class<?> owner, RecordComponent component) {
        String number = component.getName().substring(1);
        Class<?> type = Arrays.stream(owner.getRecordComponents())
                .filter(each -> each.getName().equals("v" + number))
                .findFirst()
                .orElseThrow()
                .getType();
        Object one = pick(type);
        return switch (component.getName().charAt(0)) {
            case 'l' -> new ArrayList<>(Arrays.asList(one, pick(type), null));
            case 'm' -> new HashMap<>(Map.of("k", one));
            case 'o' -> Optional.of(one);
            case 'a' -> {
                Object array = Array.newInstance(type, 2);
                Array.set(array, 1, one);
                yield array;
            }
            default -> type.isPrimitive() || random.nextInt(4) > 0 ? one : null;
        };
    }

    private Object pick(Class<?> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        List<Object> suited = values.stream()
                .filter(boxed::isInstance)
                .filter(each -> isOfDays(type) || !isOfDays(each.getClass()))
                .toList();
        if (suited.isEmpty()) {
            throw new AssertionError("add values of " + type + " to OddValues or OddContainers");
        }
        return suited.get(random.nextInt(suited.size()));
    }
}
