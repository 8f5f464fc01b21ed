package dev.hypha.stream.internal.data;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.stream.StreamException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the [Codec] of a type.
public final class Codecs {
    private static final int DEPTH_MAX = 32;

    private Codecs() {}

    /// Returns the codec of a type.
    ///
    /// @throws StreamException if values of the type cannot be stored
    public static Codec of(Type type) {
        JavaType resolved = TypeFactory.defaultInstance().constructType(type);
        return of(resolved, resolved.getRawClass().getSimpleName(), 0);
    }

    static Codec of(JavaType type, String where, int depth) {
        Class<?> raw = type.getRawClass();
        IntFunction<Codec> argument = index -> of(type.containedTypeOrUnknown(index), where, depth + 1);
        if (depth > DEPTH_MAX) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM,
                    where
                            + " belongs to a type that contains itself, which cannot be stored; refer to the inner values by an id");
        } else if (raw.isRecord() && Scalars.of(raw).isEmpty()) {
            return new RecordCodec(type, depth);
        } else if (raw.isEnum()) {
            return new Constants(Stream.of(raw.getEnumConstants())
                    .collect(Collectors.toMap(each -> ((Enum<?>) each).name(), each -> each)));
        } else if (raw == List.class || raw == Set.class) {
            return new Elements(raw == Set.class, argument.apply(0));
        } else if (raw == Map.class) {
            return new Entries(argument.apply(0), argument.apply(1));
        } else if (raw == Optional.class) {
            return new Maybe(argument.apply(0));
        } else if (raw.isSealed()) {
            return new Alternatives(alternatives(raw)
                    .collect(Collectors.toMap(
                            Class::getSimpleName,
                            each -> of(TypeFactory.defaultInstance().constructType(each), where, depth + 1))));
        }
        return Scalars.of(raw)
                .orElseThrow(
                        () -> new StreamException(
                                StreamException.Kind.PROGRAM,
                                where + " has the type " + raw.getTypeName()
                                        + ", which cannot be stored; use records, enums, sealed interfaces, numbers,"
                                        + " texts, times, List, Set, Map or Optional, and give type arguments with DataType.of"));
    }

    /// The records and enums below a sealed type.
    public static Stream<Class<?>> alternatives(Class<?> sealed) {
        return leaves(sealed).distinct();
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return type.isSealed() && !type.isEnum()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(Codecs::leaves)
                : Stream.of(type);
    }

    static <T> T named(Map<String, T> all, String name) {
        T found = all.get(name);
        if (found == null) {
            throw new IllegalArgumentException("'" + name + "' is not one of " + all.keySet());
        }
        return found;
    }

    private record Constants(Map<String, Object> all) implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            out.text(((Enum<?>) value).name());
        }

        @Override
        public Object read(ByteReader in) {
            return named(all, in.text());
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, "enum");
            all.keySet().forEach(name -> shape.with(path + "." + name, Shape.CONSTANT));
        }
    }

    private record Alternatives(Map<String, Codec> all) implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            String name = (value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass())
                    .getSimpleName();
            named(all, name).write(value, out.text(name));
        }

        @Override
        public Object read(ByteReader in) {
            return named(all, in.text()).read(in);
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, "sealed");
            all.forEach((name, codec) -> shape.with(path + "." + name, codec));
        }
    }

    private record Maybe(Codec content) implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            Optional<?> optional = (Optional<?>) value;
            out.flag(optional.isPresent());
            optional.ifPresent(present -> content.write(present, out));
        }

        @Override
        public Object read(ByteReader in) {
            return in.flag() ? Optional.of(content.read(in)) : Optional.empty();
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, "Optional").with(path + "?", content);
        }
    }

    private record Elements(boolean isSet, Codec element) implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            Collection<?> elements = (Collection<?>) value;
            out.number(elements.size());
            elements.forEach(
                    each -> element.write(Objects.requireNonNull(each, "a stored collection contains null"), out));
        }

        @Override
        public Object read(ByteReader in) {
            Collection<Object> elements = isSet ? new LinkedHashSet<>() : new ArrayList<>();
            for (int left = in.length(); left > 0; left--) {
                elements.add(element.read(in));
            }
            return elements;
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, isSet ? "Set" : "List").with(path + "[]", element);
        }
    }

    private record Entries(Codec keys, Codec values) implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            Map<?, ?> map = (Map<?, ?>) value;
            out.number(map.size());
            map.forEach((key, each) -> {
                keys.write(key, out);
                values.write(Objects.requireNonNull(each, "a stored map contains null"), out);
            });
        }

        @Override
        public Object read(ByteReader in) {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (int left = in.length(); left > 0; left--) {
                map.put(keys.read(in), values.read(in));
            }
            return map;
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, "Map").with(path + ".keys", keys).with(path + ".values", values);
        }
    }
}
