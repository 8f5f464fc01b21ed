package dev.hypha.codec;

import java.util.Collections;
import java.util.Comparator;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes comparators of sorted collections that contain only another comparator, or nothing.
///
/// @param <T> the comparator's class
final class ComparatorSerializer<T extends Comparator<?>> extends ImmutableSerializer<T> {
    /// The class of [String#CASE_INSENSITIVE_ORDER], which has only one object.
    static final Class<?> IGNORING_CASE = String.CASE_INSENSITIVE_ORDER.getClass();

    /// The class of the result of [Collections#reverseOrder(Comparator)] for any order other than the natural
    /// one.
    static final Class<?> REVERSED =
            Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER).getClass();

    ComparatorSerializer(Config config, Class<T> type) {
        super(config, type);
    }

    @Override
    public void write(WriteContext context, T value) {
        if (type == REVERSED) {
            context.writeRef(value.reversed());
        }
    }

    @Override
    @SuppressWarnings("unchecked") // both are of the classes that they are written as
    public T read(ReadContext context) {
        if (type != REVERSED) {
            return (T) String.CASE_INSENSITIVE_ORDER;
        }
        if (!(context.readRef() instanceof Comparator<?> order)) {
            throw WireErrors.malformed("the order that is reversed is none");
        }
        return (T) Collections.reverseOrder(order);
    }
}
