package dev.hypha.codec;

import java.util.AbstractCollection;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.apache.fory.context.ReadContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.CollectionSerializer;
import org.jspecify.annotations.Nullable;

/// Reads lists of [List#of] and of [java.util.stream.Stream#toList]. They have the same class, but only the latter
/// may contain nulls.
final class ImmutableListSerializer extends CollectionSerializer<List<?>> {
    ImmutableListSerializer(TypeResolver types, Class<List<?>> type) {
        super(types, type, true);
    }

    @Override
    public Collection<?> newCollection(ReadContext context, boolean elementReadAlwaysAdvances) {
        int size = readCollectionSize(context, context.getBuffer(), elementReadAlwaysAdvances);
        setNumElements(size);
        return new Elements(size);
    }

    @Override
    public List<?> onCollectionRead(@SuppressWarnings("rawtypes") Collection collection) {
        Elements read = (Elements) collection;
        return read.hasNull ? Arrays.stream(read.elements).toList() : List.of(read.elements);
    }

    /// The elements that have been read so far.
    private static final class Elements extends AbstractCollection<@Nullable Object> {
        private final @Nullable Object[] elements;
        private int size;
        private boolean hasNull;

        Elements(int capacity) {
            elements = new @Nullable Object[capacity];
        }

        @Override
        public boolean add(@Nullable Object element) {
            elements[size++] = element;
            hasNull |= element == null;
            return true;
        }

        @Override
        public Iterator<@Nullable Object> iterator() {
            return Arrays.asList(elements).subList(0, size).iterator();
        }

        @Override
        public int size() {
            return size;
        }
    }
}
