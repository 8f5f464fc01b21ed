package dev.hypha.codec;

import static dev.hypha.codec.LibraryMethods.call;
import static dev.hypha.codec.LibraryMethods.find;

import dev.hypha.spi.WireException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A tree of Jackson 2 or 3, as maps, lists and their values. Its text would not keep the types of its numbers, by
/// which trees are compared. A missing node is an empty `Optional`.
final class JsonTreeForm implements PlainForm {
    private static final String VERSION_2 = "com.fasterxml.jackson.databind.JsonNode";
    private static final String VERSION_3 = "tools.jackson.databind.JsonNode";

    private final Class<?> root;
    private final Object factory;
    private final Method kind;
    private final Method properties;
    private final Method newObject;
    private final Method newArray;
    private final Method set;
    private final Method add;
    private final Object nullNode;
    private final Object missingNode;
    private final Map<String, Method> gettersByKind;
    private final Map<Class<?>, Method> makersByValue;

    JsonTreeForm(Class<?> root) {
        this.root = root;
        boolean isVersion2 = root.getName().equals(VERSION_2);
        try {
            factory = Objects.requireNonNull(
                    nodeClass(root, "JsonNodeFactory").getField("instance").get(null));
        } catch (ReflectiveOperationException e) {
            throw unknownVersion(root, e);
        }
        kind = find(root, "getNodeType");
        properties = find(root, isVersion2 ? "fields" : "properties");
        newObject = find(factory.getClass(), "objectNode");
        newArray = find(factory.getClass(), "arrayNode");
        set = find(newObject.getReturnType(), "set", String.class, root);
        add = find(newArray.getReturnType(), "add", root);
        nullNode = call(find(nodeClass(root, "NullNode"), "getInstance"), null);
        missingNode = call(find(nodeClass(root, "MissingNode"), "getInstance"), null);
        gettersByKind = Map.of(
                "STRING",
                find(root, isVersion2 ? "textValue" : "stringValue"),
                "NUMBER",
                find(root, "numberValue"),
                "BOOLEAN",
                find(root, "booleanValue"),
                "BINARY",
                find(root, "binaryValue"));
        makersByValue = Map.of(
                String.class,
                maker(root, isVersion2 ? "TextNode" : "StringNode", String.class),
                Boolean.class,
                maker(root, "BooleanNode", boolean.class),
                Short.class,
                maker(root, "ShortNode", short.class),
                Integer.class,
                maker(root, "IntNode", int.class),
                Long.class,
                maker(root, "LongNode", long.class),
                Float.class,
                maker(root, "FloatNode", float.class),
                Double.class,
                maker(root, "DoubleNode", double.class),
                BigInteger.class,
                maker(root, "BigIntegerNode", BigInteger.class),
                BigDecimal.class,
                maker(root, "DecimalNode", BigDecimal.class),
                byte[].class,
                maker(root, "BinaryNode", byte[].class));
    }

    static boolean isRoot(Class<?> type) {
        return type.getName().equals(VERSION_2) || type.getName().equals(VERSION_3);
    }

    private static Method maker(Class<?> root, String node, Class<?> value) {
        return find(nodeClass(root, node), "valueOf", value);
    }

    private static Class<?> nodeClass(Class<?> root, String name) {
        try {
            return Class.forName(root.getPackageName() + ".node." + name, true, root.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw unknownVersion(root, e);
        }
    }

    private static IllegalStateException unknownVersion(Class<?> root, Exception cause) {
        return new IllegalStateException(
                "HYP-WIRE-002 this version of " + root.getName() + " is unknown; provide a WireCodec for it", cause);
    }

    /// The classes that signatures can declare.
    List<Class<?>> types() {
        return List.of(root, newObject.getReturnType(), newArray.getReturnType());
    }

    @Override
    public boolean nests() {
        return true;
    }

    @Override
    public @Nullable Object toPlain(Object value, int depthMax) {
        return toPlain(value, 0, depthMax);
    }

    private @Nullable Object toPlain(Object node, int depth, int depthMax) {
        if (depth > depthMax) {
            throw WireErrors.depth(depthMax);
        }
        String name = call(kind, node).toString();
        return switch (name) {
            case "OBJECT" -> {
                Map<Object, @Nullable Object> map = new LinkedHashMap<>();
                Object all = call(properties, node);
                (all instanceof Iterable<?> entries ? entries.iterator() : (Iterator<?>) all).forEachRemaining(each -> {
                    Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
                    map.put(entry.getKey(), toPlain(entry.getValue(), depth + 1, depthMax));
                });
                yield map;
            }
            case "ARRAY" -> {
                List<@Nullable Object> list = new ArrayList<>();
                ((Iterable<?>) node).forEach(each -> list.add(toPlain(each, depth + 1, depthMax)));
                yield list;
            }
            case "NULL" -> null;
            case "MISSING" -> Optional.empty();
            case "POJO" ->
                throw new WireException(
                        "HYP-WIRE-002 a JSON tree contains a Java object, as putPOJO adds it; convert that with ObjectMapper.valueToTree");
            default -> call(Objects.requireNonNull(gettersByKind.get(name), name), node);
        };
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        return switch (plain) {
            case null -> nullNode;
            case Optional<?> _ -> missingNode;
            case Map<?, ?> map -> {
                Object node = call(newObject, factory);
                map.forEach((key, value) -> call(set, node, key, fromPlain(value)));
                yield node;
            }
            case List<?> list -> {
                Object node = call(newArray, factory);
                list.forEach(each -> call(add, node, fromPlain(each)));
                yield node;
            }
            default ->
                call(
                        Objects.requireNonNull(makersByValue.get(plain.getClass()), "JSON has no such value"),
                        null,
                        plain);
        };
    }
}
