package dev.hypha.codec;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/// The copies that error messages propose for values that cannot be sent. Each is a Java expression with `...` for the
/// value, or creates an empty collection or map to which the value's elements are added.
enum Copy {
    DATE("new java.util.Date((...).getTime())"),
    LIST("new ArrayList<>(...)"),
    SET("new LinkedHashSet<>(...)"),
    MAP("new LinkedHashMap<>(...)"),
    QUEUE("new ArrayDeque<>(...)"),
    SORTED_SET("new TreeSet<>(...)"),
    SORTED_MAP("new TreeMap<>(...)"),
    SET_IGNORING_CASE("new TreeSet<>(String.CASE_INSENSITIVE_ORDER)"),
    MAP_IGNORING_CASE("new TreeMap<>(String.CASE_INSENSITIVE_ORDER)"),

    // The inner copy has no comparator, so the outer one does not take it over.
    NATURAL_SET("new TreeSet<>(new HashSet<>(...))"),
    NATURAL_MAP("new TreeMap<>(new HashMap<>(...))"),
    NATURAL_SKIP_LIST_SET("new ConcurrentSkipListSet<>(new HashSet<>(...))"),
    NATURAL_SKIP_LIST_MAP("new ConcurrentSkipListMap<>(new HashMap<>(...))"),
    NATURAL_QUEUE("new PriorityQueue<>(new ArrayList<>(...))");

    private final String expression;

    Copy(String expression) {
        this.expression = expression;
    }

    /// The copy in natural order that suits every type that a signature can declare for a sorted class.
    static Copy inNaturalOrder(Class<?> type) {
        if (Queue.class.isAssignableFrom(type)) {
            return NATURAL_QUEUE;
        }
        if (Map.class.isAssignableFrom(type)) {
            return ConcurrentSkipListMap.class.isAssignableFrom(type) ? NATURAL_SKIP_LIST_MAP : NATURAL_MAP;
        }
        return ConcurrentSkipListSet.class.isAssignableFrom(type) ? NATURAL_SKIP_LIST_SET : NATURAL_SET;
    }

    /// The expression.
    @Override
    public String toString() {
        return expression;
    }
}
