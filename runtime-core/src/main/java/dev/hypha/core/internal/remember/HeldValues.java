package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.reach.Hashes;
import dev.hypha.core.internal.reach.Reach;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hashes what static fields and bound objects hold. No codec knows these values, and they may be connections or
/// pools, so an object of a library counts only by its class. Not thread safe.
final class HeldValues {
    private static final int DEPTH_MAX = 16;

    private final Predicate<Class<?>> isOwn;
    private final Set<String> classes = new TreeSet<>();
    private final IdentityHashMap<Object, Long> hashed = new IdentityHashMap<>();

    HeldValues(Predicate<Class<?>> isOwn) {
        this.isOwn = isOwn;
    }

    /// The classes of the objects that were met, whose code a function can call.
    Set<String> classes() {
        return classes;
    }

    long hashOfAll(@Nullable Object value) {
        hashed.clear();
        return hash(value, true, 0);
    }

    /// Leaves out what calls can change, such as counters and caches.
    long hashOfImmutable(Object value) {
        hashed.clear();
        return hash(value, false, 0);
    }

    private long hash(@Nullable Object value, boolean withMutable, int depth) {
        if (value == null || depth > DEPTH_MAX) {
            return 0;
        }
        if (isPlain(value)) {
            return Hashes.of(value.toString());
        }
        @Nullable Long known = hashed.putIfAbsent(value, 0L);
        if (known != null) {
            return known;
        }
        LongStream content = contentOf(value, withMutable).stream()
                .mapToLong(each -> hash(each, withMutable || value instanceof Record, depth + 1));
        long hash = Hashes.of((value instanceof Enum<?> constant ? constant.name() : classOf(value))
                + Arrays.toString((CanonicalValues.hasNoOrder(value) ? content.sorted() : content).toArray()));
        hashed.put(value, hash);
        return hash;
    }

    private static boolean isPlain(Object value) {
        return switch (value) {
            case String _,
                    Boolean _,
                    Character _,
                    Path _,
                    File _,
                    URI _,
                    URL _,
                    UUID _,
                    Locale _,
                    Charset _,
                    Pattern _,
                    Currency _,
                    Class<?> _,
                    DateTimeFormatter _ -> true;
            case Number _ when value.getClass().getPackageName().equals("java.lang") -> true;
            default ->
                Set.of("java.time", "java.math").contains(value.getClass().getPackageName());
        };
    }

    private String classOf(Object value) {
        Class<?> type = value.getClass();
        String name = Reach.nameOf(type);
        if (type.getClassLoader() == null
                || Proxy.isProxyClass(type)
                || (name.startsWith("dev/hypha/") && !isOwn.test(type))) {
            return "";
        }
        classes.add(name);
        return name;
    }

    private List<@Nullable Object> contentOf(Object value, boolean withMutable) {
        boolean counts = withMutable || value.getClass().getName().contains("Immutable");
        List<@Nullable Object> content = new ArrayList<>();
        switch (value) {
            case Map<?, ?> map
            when counts -> map.forEach((key, each) -> content.add(new AbstractMap.SimpleImmutableEntry<>(key, each)));
            case Map.Entry<?, ?> entry when counts -> content.addAll(Arrays.asList(entry.getKey(), entry.getValue()));
            case Collection<?> all when counts -> content.addAll(all);
            case Object[] all when counts -> content.addAll(Arrays.asList(all));
            case Object _
            when counts && value.getClass().isArray() -> content.add(Arrays.deepToString(new Object[] {value}));
            case AtomicReference<?> reference when counts -> content.add(reference.get());
            case Number _, AtomicBoolean _, CharSequence _, Date _ when counts -> content.add(value.toString());
            case Optional<?> optional -> optional.ifPresent(content::add);
            default -> {
                for (Class<?> type = value.getClass();
                        type != null && (type.isRecord() || type.isHidden() || isOwn.test(type));
                        type = type.getSuperclass()) {
                    Stream.of(type.getDeclaredFields())
                            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                            .filter(field ->
                                    (withMutable || Modifier.isFinal(field.getModifiers())) && field.trySetAccessible())
                            .sorted(Comparator.comparing(Field::getName))
                            .forEach(field -> content.add(read(field, value)));
                }
            }
        }
        return content;
    }

    static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read; open its package", e);
        }
    }
}
