package dev.hypha.codec;

import dev.hypha.ThrowableData;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds substitutes for collections and maps whose classes no reader knows: views, and classes of libraries or of
/// the program. They are written as a JDK class that has the same elements in the same order and is compatible with
/// every type that a signature can declare for them. The same applies to arrays of general types, which the compiler
/// creates for `Arrays.asList(1, "a")`.
///
/// Fory accepts such classes only before it writes for the first time. So the common ones are registered from the
/// start. Another class is learned when it first occurs, and the instances that are created after that know it.
final class StandIns {
    /// The classes that serve as substitutes for others.
    static final List<Class<?>> WRITERS = List.of(
            ArrayList.class, LinkedList.class, LinkedHashSet.class, TreeSet.class, LinkedHashMap.class, TreeMap.class);

    private final Map<String, Class<?>> known = new ConcurrentHashMap<>();

    private final TypeTable types;

    StandIns(TypeTable types) {
        this.types = types;
        usual().forEach(each -> learn(each.getClass()));
    }

    /// The classes that are known so far.
    Collection<Class<?>> known() {
        return List.copyOf(known.values());
    }

    /// Registers a class for instances that are created later.
    ///
    /// @return true if there is a substitute for it; also false for a second class with the same name
    boolean learn(Class<?> type) {
        return of(type) != null && known.merge(type.getName(), type, (old, _) -> old) == type;
    }

    /// The class as which another one is written.
    ///
    /// @return the class, or null if there is no equivalent one
    @Nullable
    Class<?> of(Class<?> type) {
        if (Properties.class.isAssignableFrom(type) && types.contains(Properties.class)) {
            return Properties.class;
        }
        @Nullable Class<?> container = containerOf(type);
        return container != null ? container : types.forms().standIn(type);
    }

    private static @Nullable Class<?> containerOf(Class<?> type) {
        if (type.isArray()) {
            Class<?> component = type.componentType();
            boolean general =
                    Modifier.isAbstract(component.getModifiers()) && !component.isArray() && !component.isPrimitive();
            return general ? Object[].class : null;
        }
        for (@Nullable Class<?> parent = type.getSuperclass(); parent != null; parent = parent.getSuperclass()) {
            if (parent == IdentityHashMap.class) {
                return null;
            }
            if (JdkTypes.CONTAINERS.contains(parent) && Modifier.isPublic(parent.getModifiers())) {
                return parent;
            }
        }
        if (Map.class.isAssignableFrom(type)) {
            return type == IdentityHashMap.class ? null : mapOf(type);
        }
        return Collection.class.isAssignableFrom(type) ? collectionOf(type) : null;
    }

    private static Class<?> mapOf(Class<?> type) {
        return SortedMap.class.isAssignableFrom(type) || RowMap.standsFor(type) ? TreeMap.class : LinkedHashMap.class;
    }

    private static @Nullable Class<?> collectionOf(Class<?> type) {
        if (Set.class.isAssignableFrom(type)) {
            boolean byIdentity = type.getEnclosingClass() == IdentityHashMap.class;
            return SortedSet.class.isAssignableFrom(type) ? TreeSet.class : byIdentity ? null : LinkedHashSet.class;
        }
        if (Deque.class.isAssignableFrom(type) || type == ConcurrentLinkedQueue.class) {
            return LinkedList.class;
        }
        boolean ownOrder = Queue.class.isAssignableFrom(type) && !List.class.isAssignableFrom(type);
        return ownOrder ? null : ArrayList.class;
    }

    /// Common views and results of functions.
    @SuppressWarnings("JdkObsolete") // applications may have such collections
    private static List<Object> usual() {
        List<Object> found = new ArrayList<>();
        List<Map<?, ?>> maps = List.of(
                new HashMap<>(),
                new LinkedHashMap<>(),
                new TreeMap<>(),
                new ConcurrentHashMap<>(),
                new EnumMap<>(TimeUnit.class),
                Map.of(),
                new TreeMap<>().headMap(""),
                new TreeMap<>().descendingMap(),
                new LinkedHashMap<>().reversed(),
                Collections.unmodifiableMap(new HashMap<>()),
                Stream.of(1).collect(Collectors.partitioningBy(_ -> true)),
                new AbstractMap<>() {
                    @Override
                    public Set<Entry<Object, Object>> entrySet() {
                        return Set.of();
                    }
                });
        for (Map<?, ?> each : maps) {
            Collections.addAll(found, each, each.keySet(), each.values());
        }
        List<List<?>> lists = List.of(new ArrayList<>(), new LinkedList<>(), List.of(), Arrays.asList());
        lists.forEach(each -> found.add(each.reversed()));
        Collections.addAll(
                found,
                ThrowableData.of(new Throwable()).frames(), // more than a list: retries depend on its data
                Collections.nCopies(1, 1),
                Map.entry(1, 1),
                new Serializable[0],
                new LinkedHashSet<>().reversed(),
                new LinkedHashMap<>().sequencedKeySet(),
                new LinkedHashMap<>().sequencedValues(),
                Collections.unmodifiableNavigableMap(new TreeMap<>()),
                Collections.unmodifiableNavigableSet(new TreeSet<>()),
                Collections.unmodifiableSequencedCollection(new ArrayList<>()),
                Collections.unmodifiableSequencedSet(new LinkedHashSet<>()),
                Collections.unmodifiableSequencedMap(new LinkedHashMap<>()));
        found.removeIf(each -> JdkTypes.contains(each.getClass()));
        return found;
    }
}
