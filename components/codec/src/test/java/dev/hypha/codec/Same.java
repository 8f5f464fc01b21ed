package dev.hypha.codec;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// Whether a value has arrived as it was sent, also where `equals` says no (arrays, queues, views) or too little
/// (the order of maps, and what sorts them).
final class Same {
    private Same() {}

    /// Where two values differ; empty if nowhere.
    static String difference(Object sent, Object got) {
        return switch (sent) {
            case null -> got == null ? "" : "null became " + got;
            case Object _ when got == null -> sent + " became null";
            case StringBuilder text -> text.compareTo((StringBuilder) got) == 0 ? "" : tell(sent, got);
            case Optional<?> optional -> difference(optional.orElse(null), ((Optional<?>) got).orElse(null));
            case SortedMap<?, ?> map
            when !Objects.equals(map.comparator(), ((SortedMap<?, ?>) got).comparator()) ->
                "another order: " + tell(map.comparator(), ((SortedMap<?, ?>) got).comparator());
            case SortedSet<?> set
            when !Objects.equals(set.comparator(), ((SortedSet<?>) got).comparator()) ->
                "another order: " + tell(set.comparator(), ((SortedSet<?>) got).comparator());
            case SequencedMap<?, ?> map -> inOrder(map.entrySet(), ((Map<?, ?>) got).entrySet());
            case Map.Entry<?, ?> entry ->
                difference(entry.getKey(), ((Map.Entry<?, ?>) got).getKey())
                        + difference(entry.getValue(), ((Map.Entry<?, ?>) got).getValue());
            case Map<?, ?> map -> byKey(map, (Map<?, ?>) got);
            case Collection<?> elements when isOrdered(sent) -> inOrder(elements, (Collection<?>) got);
            case Set<?> set -> set.equals(got) ? "" : tell(sent, got);
            case Collection<?> elements -> inOrder(elements, (Collection<?>) got);
            case Record record -> ofRecords(record, got);
            default -> sent.getClass().isArray() ? ofArrays(sent, got) : sent.equals(got) ? "" : tell(sent, got);
        };
    }

    private static boolean isOrdered(Object value) {
        return value instanceof SequencedCollection<?>
                || value instanceof List<?>
                || value instanceof Deque<?>
                || value instanceof Queue<?>;
    }

    private static String inOrder(Collection<?> sent, Collection<?> got) {
        Iterator<?> other = got.iterator();
        for (Object each : sent) {
            String difference = other.hasNext() ? difference(each, other.next()) : each + " is missing";
            if (!difference.isEmpty()) {
                return difference;
            }
        }
        return other.hasNext() ? other.next() + " is too much" : "";
    }

    private static String byKey(Map<?, ?> sent, Map<?, ?> got) {
        if (!sent.keySet().equals(got.keySet())) {
            return tell(sent.keySet(), got.keySet());
        }
        StringBuilder differences = new StringBuilder();
        sent.forEach((key, value) -> differences.append(difference(value, got.get(key))));
        return differences.toString();
    }

    private static String ofArrays(Object sent, Object got) {
        if (sent.getClass() != got.getClass() || Array.getLength(sent) != Array.getLength(got)) {
            return tell(sent, got);
        }
        for (int i = 0; i < Array.getLength(sent); i++) {
            String difference = difference(Array.get(sent, i), Array.get(got, i));
            if (!difference.isEmpty()) {
                return difference;
            }
        }
        return "";
    }

    private static String ofRecords(Record sent, Object got) {
        for (RecordComponent each : sent.getClass().getRecordComponents()) {
            String difference = difference(component(sent, each.getName()), component(got, each.getName()));
            if (!difference.isEmpty()) {
                return each.getName() + ": " + difference;
            }
        }
        return "";
    }

    /// A component of a record of whatever version.
    static Object component(Object record, String name) {
        try {
            var accessor = record.getClass().getMethod(name);
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    private static String tell(Object sent, Object got) {
        return sent + " (" + sent.getClass().getName() + ") became " + got + " ("
                + (got == null ? null : got.getClass().getName()) + ")";
    }
}
