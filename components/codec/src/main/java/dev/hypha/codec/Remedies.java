package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// Creates the error messages for values that cannot be written, with a remedy.
final class Remedies {
    private static final String NOT_CATALOGUED = "HYP-WIRE-002 ";

    private Remedies() {}

    /// The error for a class that is in no catalogue.
    static WireException refuse(Class<?> type) {
        return new WireException(NOT_CATALOGUED + type.getTypeName() + of(type));
    }

    /// The error for a class that is in no catalogue, with the path to it.
    ///
    /// @param path such as `Order.lines[3].note`
    static WireException refuse(Class<?> type, String path) {
        return new WireException(NOT_CATALOGUED + type.getTypeName() + at(type, path) + of(type));
    }

    /// The error for a sorted collection, map or queue with a custom comparator.
    static WireException refuseOrder(Class<?> order, Class<?> type, String path) {
        String unsorted = Queue.class.isAssignableFrom(type)
                ? ""
                : (Map.class.isAssignableFrom(type) ? Copy.MAP : Copy.SET)
                        + ", which keeps the order of now, or, if its declared type is sorted, with ";
        return new WireException(NOT_CATALOGUED + type.getTypeName() + at(type, path)
                + " is sorted by a comparator that cannot cross machines, " + order.getTypeName()
                + "; copy it with " + unsorted + Copy.inNaturalOrder(type)
                + ", which has the natural order; reverseOrder() and String.CASE_INSENSITIVE_ORDER can cross, too");
    }

    private static String at(Class<?> type, String path) {
        return path.equals(type.getSimpleName()) ? "" : " at " + path;
    }

    private static String of(Class<?> type) {
        if (Comparator.class.isAssignableFrom(type)) {
            return " is a comparator, which cannot cross machines; copy what it sorts: a map with " + Copy.MAP
                    + ", a set with " + Copy.SET + ", another collection with " + Copy.LIST;
        }
        if (type.isHidden() || type.isSynthetic()) {
            return " is a lambda, which cannot cross machines; pass a record";
        }
        if (Queue.class.isAssignableFrom(type)) {
            return " is a queue with an order or a limit of its own, in no catalogue; copy it with " + Copy.QUEUE
                    + ", or " + Copy.NATURAL_QUEUE;
        }
        if (Map.class.isAssignableFrom(type)) {
            boolean sorted = SortedMap.class.isAssignableFrom(type);
            return " is in no catalogue; copy it with " + (sorted ? Copy.SORTED_MAP : Copy.MAP)
                    + ", or a set that is made from it with " + (sorted ? Copy.SORTED_SET : Copy.SET);
        }
        if (Collection.class.isAssignableFrom(type)) {
            boolean sorted = SortedSet.class.isAssignableFrom(type);
            boolean set = Set.class.isAssignableFrom(type);
            return " is in no catalogue; copy it with " + (sorted ? Copy.SORTED_SET : set ? Copy.SET : Copy.LIST);
        }
        if (Date.class.isAssignableFrom(type)) {
            return " is in no catalogue; copy it with " + Copy.DATE
                    + ", or declare an Instant, which keeps nanoseconds";
        }
        if (type.isAnonymousClass()) {
            return " is an anonymous class, which cannot cross machines; pass a record";
        }
        if (type.isArray()) {
            return " has a component that is in no catalogue, or more than three dimensions";
        }
        return " is in no catalogue; mention it in the signature of a distributed function, mark it with @WireType,"
                + " list it in @WireTypes, or provide a WireCodec for it";
    }
}
