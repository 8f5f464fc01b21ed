package dev.hypha.codec;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Vector;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.resolver.TypeInfoHolder;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.CollectionFlags;
import org.apache.fory.serializer.collection.CollectionLikeSerializer;
import org.apache.fory.serializer.collection.CollectionSerializer;
import org.jspecify.annotations.Nullable;

/// Writes collections that may have only nulls where collections or maps are declared, as in `List<List<String>>`.
///
/// Fory 1.6 says that such elements all have the class `Object`, and its generated code fails when it takes the
/// serializer of that class for one of collections. This header names no class, and all of Fory's readers know it.
@SuppressWarnings({"unchecked", "rawtypes"}) // Fory's methods take raw types
abstract class NullElementsSerializer<T extends Collection<?>> extends CollectionSerializer<T> {
    /// The classes that allow nulls and that generated code writes, except those with a [CollectionViewSerializer].
    @SuppressWarnings("JdkObsolete") // applications may have such collections
    private static final List<Class<?>> WRAPPED = List.of(
            HashSet.class,
            Vector.class,
            CopyOnWriteArrayList.class,
            CopyOnWriteArraySet.class,
            List.of().getClass(), // also that of Stream.toList
            List.of().subList(0, 0).getClass(),
            Collections.newSetFromMap(new HashMap<>()).getClass());

    NullElementsSerializer(TypeResolver types, Class<T> type) {
        super(types, type, true);
    }

    static void register(ClassResolver types) {
        WRAPPED.forEach(type -> types.registerInternalSerializer(type, new Wrapper(types, type)));
    }

    @Override
    public final int writeTypeNullabilityHeader(
            WriteContext context, Collection elements, @Nullable Class<?> declared, TypeInfoHolder found) {
        int begin = context.getBuffer().writerIndex();
        int flags = super.writeTypeNullabilityHeader(context, elements, declared, found);
        if (flags == (CollectionFlags.HAS_NULL | CollectionFlags.IS_SAME_TYPE)
                && found.typeInfo.getType() == Object.class
                && declared != null
                && (Collection.class.isAssignableFrom(declared) || Map.class.isAssignableFrom(declared))) {
            context.getBuffer().writerIndex(begin);
            context.getBuffer().writeByte(CollectionFlags.HAS_NULL);
            return CollectionFlags.HAS_NULL;
        }
        return flags;
    }

    /// Leaves what precedes and follows the elements to Fory's own serializer.
    private static final class Wrapper extends NullElementsSerializer<Collection<?>> {
        private final CollectionLikeSerializer<Collection<?>> usual;

        Wrapper(ClassResolver types, Class type) {
            super(types, type);
            usual = (CollectionLikeSerializer) types.getSerializer(type);
        }

        @Override
        public Collection onCollectionWrite(WriteContext context, Collection<?> value) {
            return usual.onCollectionWrite(context, value);
        }

        @Override
        public void onCollectionWriteFinish(Collection elements) {
            usual.onCollectionWriteFinish(elements);
        }
    }
}
