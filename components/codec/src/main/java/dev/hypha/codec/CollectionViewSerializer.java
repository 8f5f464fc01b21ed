package dev.hypha.codec;

import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.TypeResolver;

/// Writes collections of a class, and those of other classes for which it is a [substitute][StandIns].
///
/// The latter are copied first: they may be views of collections that other threads are changing, and the size is
/// written before the elements.
///
/// @param <T> the class
final class CollectionViewSerializer<T extends Collection<?>> extends NullElementsSerializer<T> {
    CollectionViewSerializer(TypeResolver types, Class<T> type) {
        super(types, type);
    }

    @Override
    public Collection<?> onCollectionWrite(WriteContext context, T value) {
        Collection<?> elements = value.getClass() == type ? value : Arrays.asList(value.toArray());
        context.getBuffer().writeVarUInt32Small7(elements.size());
        if (value instanceof SortedSet<?> sorted) {
            context.writeRef(sorted.comparator());
        } else if (value instanceof Set<?> && value.getClass() != type) {
            KeyRules.check(value.getClass(), elements, value::contains);
        }
        return elements;
    }
}
