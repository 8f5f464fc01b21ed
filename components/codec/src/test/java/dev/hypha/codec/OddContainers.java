package dev.hypha.codec;

import java.time.DayOfWeek;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSequentialList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collections, maps and optionals around values: of each class that is admitted, and views and classes of a program
/// that arrive as another.
@SuppressWarnings({"JdkObsolete", "NullOptional", "MixedMutabilityReturnType", "JavaUtilDate"
}) // functions return such things
final class OddContainers {
    private OddContainers() {}

    /// Of admitted classes, with any values in them.
    static List<Object> around(List<?> values) {
        List<Object> found = new ArrayList<>(lists(values));
        found.addAll(maps(values));
        found.addAll(sorted());
        return found;
    }

    private static List<Object> lists(List<?> values) {
        Object one = values.getFirst();
        List<Object> many = new ArrayList<>(values);
        many.add(null);
        return List.of(
                Optional.of(one),
                Optional.empty(),
                many,
                new LinkedList<>(many),
                new Vector<>(many),
                new ArrayDeque<>(values),
                Arrays.asList(many.toArray()),
                new CopyOnWriteArrayList<>(many),
                List.of(one),
                List.copyOf(values),
                List.of(one, one, one, one).subList(1, 3),
                many.stream().toList(),
                Collections.emptyList(),
                Collections.singletonList(null),
                Collections.unmodifiableCollection(many),
                Collections.unmodifiableList(many),
                Collections.unmodifiableList(new LinkedList<>(many)),
                Collections.synchronizedCollection(many),
                Collections.synchronizedList(many),
                Collections.synchronizedList(new LinkedList<>(many)),
                many.subList(0, 1),
                new LinkedList<>(many).subList(0, 1),
                new Vector<>(many).subList(0, 1),
                Arrays.asList(many.toArray()).subList(0, 1),
                new AbstractList<Object>() {
                    @Override
                    public Object get(int index) {
                        return many.get(index);
                    }

                    @Override
                    public int size() {
                        return many.size();
                    }
                }.subList(0, 1));
    }

    private static List<Object> maps(List<?> values) {
        Map<Object, Object> linked = new LinkedHashMap<>();
        linked.put("z", values.getFirst());
        linked.put(null, values.getLast());
        linked.put("a", null);
        Map<String, Object> plain = new HashMap<>();
        plain.put("b", values.getFirst());
        plain.put("c", values.getLast());
        EnumMap<DayOfWeek, Object> byEnum = new EnumMap<>(DayOfWeek.class);
        byEnum.put(DayOfWeek.MONDAY, values.getFirst());
        byEnum.put(DayOfWeek.SUNDAY, null);
        return List.of(
                linked,
                new HashMap<>(linked),
                byEnum,
                new EnumMap<>(DayOfWeek.class),
                new ConcurrentHashMap<>(plain),
                Map.of(),
                Map.of("x", values.getFirst()),
                Map.copyOf(plain),
                Collections.emptyMap(),
                Collections.singletonMap(null, values.getFirst()),
                Collections.unmodifiableMap(linked),
                Collections.synchronizedMap(linked));
    }

    /// Sets, and what is sorted: of texts and numbers, as most values have no order, and some are equal to nothing.
    private static List<Object> sorted() {
        List<String> words = List.of("Zebra", "ant", "Ant", "", "x\ud83d");
        TreeMap<String, String> ignoringCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        words.forEach(each -> ignoringCase.put(each, each));
        TreeSet<String> set = new TreeSet<>(words);
        return List.of(
                ignoringCase,
                new TreeMap<>(ignoringCase.descendingMap()),
                new TreeMap<>(Map.of(3, "c", -1, "a")),
                new ConcurrentSkipListMap<>(ignoringCase),
                set,
                set.descendingSet(),
                new ConcurrentSkipListSet<>(set),
                new PriorityQueue<>(List.of(3, 1, 2, 0)),
                new PriorityQueue<>(words),
                new PriorityQueue<>(Collections.<String>reverseOrder()),
                new HashSet<>(Arrays.asList(1, null, "x")),
                new LinkedHashSet<>(words),
                new CopyOnWriteArraySet<>(words),
                ConcurrentHashMap.newKeySet(),
                new ConcurrentHashMap<>(ignoringCase).keySet(),
                Set.of(1),
                Collections.newSetFromMap(new ConcurrentHashMap<>()),
                EnumSet.allOf(DayOfWeek.class),
                EnumSet.noneOf(DayOfWeek.class),
                EnumSet.allOf(Sample.Many.class),
                Collections.emptySet(),
                Collections.emptySortedSet(),
                Collections.emptySortedMap(),
                Collections.singleton(null),
                Collections.unmodifiableSet(set),
                Collections.unmodifiableSortedSet(set),
                Collections.unmodifiableSortedMap(ignoringCase),
                Collections.synchronizedSet(new HashSet<>(words)),
                Collections.synchronizedSortedSet(set),
                Collections.synchronizedSortedMap(ignoringCase),
                Set.of(1, 2, 3));
    }

    /// Views, and collections of a program: they arrive as one of the JDK's that suits the same declarations.
    static List<Object> foreign(List<?> values) {
        List<Object> many = new ArrayList<>(values);
        many.add(null);
        LinkedHashMap<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < many.size(); i++) {
            map.put("k" + i % 7 + i, many.get(i));
        }
        Map<String, Integer> numbers = Map.of("a", 1, "b", 2);
        TreeMap<String, Object> sorted = new TreeMap<>(map);
        return List.of(
                map.keySet(),
                map.values(),
                map.reversed(),
                map.sequencedKeySet().reversed(),
                new HashMap<>(map).keySet(),
                new HashMap<>(map).values(),
                sorted.keySet(),
                sorted.values(),
                sorted.headMap("k3"),
                sorted.descendingMap(),
                sorted.navigableKeySet().subSet("k1", "k5"),
                Collections.unmodifiableNavigableMap(sorted),
                numbers.keySet(),
                numbers.values(),
                new ConcurrentHashMap<>(numbers).values(),
                new EnumMap<>(Map.of(DayOfWeek.MONDAY, 1)).keySet(),
                List.copyOf(values).reversed(),
                many.reversed(),
                new LinkedList<>(many).reversed(),
                new ArrayDeque<>(values).reversed(),
                new LinkedHashSet<>(List.of(3, 1, 2)).reversed(),
                Collections.nCopies(3, values.getFirst()),
                Arrays.asList(1, "a"),
                Arrays.asList(List.of(1), Set.of(2)),
                Arrays.asList(Optional.of("a"), new Date(1)),
                Collections.checkedList(many, Object.class),
                Stream.of(1, 2).collect(Collectors.partitioningBy(each -> each > 1)),
                new WeakHashMap<>(numbers),
                new ConcurrentLinkedQueue<>(values),
                new ConcurrentLinkedDeque<>(values),
                new ArrayList<>(many) {},
                new HashMap<>(map) {},
                new Nothing(),
                new AbstractSequentialList<Object>() {
                    @Override
                    public ListIterator<Object> listIterator(int index) {
                        return many.listIterator(index);
                    }

                    @Override
                    public int size() {
                        return many.size();
                    }
                },
                new AbstractMap<String, Object>() {
                    @Override
                    public Set<Entry<String, Object>> entrySet() {
                        return map.entrySet();
                    }
                });
    }

    /// As Kotlin's `emptyList()`: one object, of a class that implements everything by itself.
    private static final class Nothing implements List<Object> {
        @Override
        public int size() {
            return 0;
        }

        @Override
        public boolean isEmpty() {
            return true;
        }

        @Override
        public boolean contains(Object element) {
            return false;
        }

        @Override
        public boolean containsAll(Collection<?> elements) {
            return elements.isEmpty();
        }

        @Override
        public Object get(int index) {
            throw new IndexOutOfBoundsException(index);
        }

        @Override
        public int indexOf(Object element) {
            return -1;
        }

        @Override
        public int lastIndexOf(Object element) {
            return -1;
        }

        @Override
        public Iterator<Object> iterator() {
            return listIterator();
        }

        @Override
        public ListIterator<Object> listIterator() {
            return Collections.emptyListIterator();
        }

        @Override
        public ListIterator<Object> listIterator(int index) {
            return listIterator();
        }

        @Override
        public List<Object> subList(int from, int to) {
            return this;
        }

        @Override
        public Object[] toArray() {
            return new Object[0];
        }

        @Override
        public <T> T[] toArray(T[] array) {
            if (array.length > 0) {
                array[0] = null;
            }
            return array;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof List<?> list && list.isEmpty();
        }

        @Override
        public int hashCode() {
            return 1;
        }

        @Override
        public String toString() {
            return "[]";
        }

        @Override
        public boolean add(Object element) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void add(int index, Object element) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean addAll(Collection<?> elements) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean addAll(int index, Collection<?> elements) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object set(int index, Object element) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object remove(int index) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean remove(Object element) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean removeAll(Collection<?> elements) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean retainAll(Collection<?> elements) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void clear() {
            throw new UnsupportedOperationException();
        }
    }
}
