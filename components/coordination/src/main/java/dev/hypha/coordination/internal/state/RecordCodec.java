package dev.hypha.coordination.internal.state;

import dev.hypha.spi.WireException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts a tree of records to bytes and back. Only the types that the root type declares can be read.
///
/// The bytes begin with the version. Components follow in order. Numbers are variable-length; texts, lists and maps
/// have their length in front. An alternative of a sealed type begins with 14 bits of the hash of its simple name,
/// and an enum constant is its name.
public final class RecordCodec<T> {
    private static final int TAG_MASK = 0x3fff;

    private final Class<T> root;
    private final int version;
    private final Map<Class<?>, Form> forms = new HashMap<>();

    private record Form(BiConsumer<Object, ByteOutput> writer, Function<ByteInput, Object> reader) {}

    public RecordCodec(Class<T> root) {
        this(root, 1);
    }

    RecordCodec(Class<T> root, int version) {
        this.version = version;
        this.root = root;
        forms.put(long.class, new Form((value, out) -> out.number((Long) value), ByteInput::number));
        forms.put(int.class, new Form((value, out) -> out.number((Integer) value), in -> Math.toIntExact(in.number())));
        forms.put(boolean.class, new Form((value, out) -> out.number((Boolean) value ? 1 : 0), in -> in.number() != 0));
        forms.put(Long.class, form(long.class));
        forms.put(Integer.class, form(int.class));
        forms.put(String.class, new Form((value, out) -> out.text((String) value), ByteInput::text));
        forms.put(byte[].class, new Form((value, out) -> out.block((byte[]) value), ByteInput::block));
        forms.put(
                Duration.class,
                new Form(
                        (value, out) -> out.number(((Duration) value).toMillis()),
                        in -> Duration.ofMillis(in.number())));
        Form unusedForm = form(root); // all forms exist from here on, so threads only read the map
    }

    public byte[] encode(T value) {
        ByteOutput out = new ByteOutput();
        out.number(version);
        form(root).writer().accept(value, out);
        return out.bytes();
    }

    /// Whether bytes begin with the version of this codec.
    boolean reads(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == version;
    }

    /// Reads a value, or throws a [WireException].
    public T decode(byte[] bytes) {
        ByteInput in = new ByteInput(bytes);
        try {
            long found = in.number();
            if (found != version) {
                throw new IllegalArgumentException(
                        "it has format version " + found + ", and this release reads " + version);
            }
            T value = root.cast(form(root).reader().apply(in));
            in.expectEnd();
            return value;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new WireException(
                    "HYP-WIRE-001 coordination cannot read a " + root.getSimpleName() + ": " + e.getMessage());
        }
    }

    private Form form(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            Form first = form(generic.getActualTypeArguments()[0]);
            if (generic.getRawType() == Map.class) {
                return map(first, form(generic.getActualTypeArguments()[1]));
            }
            return generic.getRawType() == Optional.class ? optional(first) : list(first);
        }
        Class<?> plain = (Class<?>) type;
        @Nullable Form form = forms.get(plain);
        if (form == null) {
            form = plain.isEnum() ? constants(plain) : plain.isSealed() ? alternatives(plain) : components(plain);
            forms.put(plain, form);
        }
        return form;
    }

    private static Form optional(Form element) {
        return new Form(
                (value, out) -> {
                    out.number(((Optional<?>) value).isPresent() ? 1 : 0);
                    ((Optional<?>) value).ifPresent(present -> element.writer().accept(present, out));
                },
                in -> in.number() == 0
                        ? Optional.empty()
                        : Optional.of(element.reader().apply(in)));
    }

    private static Form list(Form element) {
        return new Form(
                (value, out) -> {
                    out.number(((List<?>) value).size());
                    ((List<?>) value).forEach(each -> element.writer().accept(each, out));
                },
                in -> {
                    List<Object> list = new ArrayList<>();
                    for (int left = in.length(); left > 0; left--) {
                        list.add(element.reader().apply(in));
                    }
                    return Collections.unmodifiableList(list);
                });
    }

    private static Form map(Form keys, Form values) {
        return new Form(
                (map, out) -> {
                    out.number(((Map<?, ?>) map).size());
                    ((Map<?, ?>) map).forEach((key, value) -> {
                        keys.writer().accept(key, out);
                        values.writer().accept(value, out);
                    });
                },
                in -> {
                    Map<Object, Object> map = new LinkedHashMap<>();
                    for (int left = in.length(); left > 0; left--) {
                        map.put(keys.reader().apply(in), values.reader().apply(in));
                    }
                    return Collections.unmodifiableMap(map);
                });
    }

    private static Form constants(Class<?> type) {
        Map<String, Object> byName = new HashMap<>();
        for (Object each : type.getEnumConstants()) {
            byName.put(((Enum<?>) each).name(), each);
        }
        return new Form((value, out) -> out.text(((Enum<?>) value).name()), in -> known(byName.get(in.text()), type));
    }

    private Form alternatives(Class<?> type) {
        Map<Long, Form> byTag = new HashMap<>();
        Form form = new Form(
                (value, out) -> {
                    out.number(tag(value.getClass()));
                    form(value.getClass()).writer().accept(value, out);
                },
                in -> in.nested(known(byTag.get(in.number()), type).reader()));
        forms.put(type, form); // an alternative may contain its own type
        for (Class<?> each : Objects.requireNonNull(type.getPermittedSubclasses())) {
            if (byTag.put(tag(each), form(each)) != null) {
                throw new IllegalStateException(each + " has the tag of another alternative; rename it");
            }
        }
        return form;
    }

    private static long tag(Class<?> type) {
        return type.getSimpleName().hashCode() & TAG_MASK;
    }

    private static <V> V known(@Nullable V found, Class<?> type) {
        if (found == null) {
            throw new IllegalArgumentException("it contains an unknown kind of " + type.getSimpleName());
        }
        return found;
    }

    private Form components(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Form[] parts =
                Stream.of(components).map(each -> form(each.getGenericType())).toArray(Form[]::new);
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Constructor<?> constructor = reflect(() -> type.getConstructor(types));
        return new Form(
                (value, out) -> {
                    for (int i = 0; i < parts.length; i++) {
                        Method accessor = components[i].getAccessor();
                        parts[i].writer().accept(reflect(() -> Objects.requireNonNull(accessor.invoke(value))), out);
                    }
                },
                in -> {
                    Object[] values = new Object[parts.length];
                    Arrays.setAll(values, i -> parts[i].reader().apply(in));
                    return reflect(() -> constructor.newInstance(values));
                });
    }

    private static <V> V reflect(Callable<V> action) {
        try {
            return action.call();
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(String.valueOf(e.getCause()), e);
        } catch (Exception e) {
            throw new IllegalStateException("only public records without null can be converted", e);
        }
    }
}
