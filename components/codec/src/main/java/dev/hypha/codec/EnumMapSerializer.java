package dev.hypha.codec;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.serializer.collection.MapSerializers;
import org.jspecify.annotations.Nullable;

/// Writes maps with enum keys in the format of Fory. It also supports empty maps whose enum was loaded by another
/// class loader than this codec, as in application containers and during development.
@SuppressWarnings("rawtypes") // as in Fory
final class EnumMapSerializer extends MapSerializers.EnumMapSerializer {
    private final ClassResolver resolver;

    EnumMapSerializer(ClassResolver resolver) {
        super(resolver);
        this.resolver = resolver;
    }

    @Override
    public Map onMapWrite(WriteContext context, EnumMap value) {
        if (!value.isEmpty()) {
            return super.onMapWrite(context, value);
        }
        context.getBuffer().writeVarUInt32Small7(0);
        resolver.writeClassAndUpdateCache(context, KeyType.of(value));
        return value;
    }

    /// Finds out the key type of an empty map. Only the JDK's serialization reveals it, so this stream intercepts
    /// it.
    private static final class KeyType extends ObjectOutputStream {
        private @Nullable Class<?> found;

        private KeyType() throws IOException {
            super(OutputStream.nullOutputStream());
        }

        static Class<?> of(EnumMap<?, ?> empty) {
            try (KeyType out = new KeyType()) {
                out.writeObject(empty);
                if (out.found == null) {
                    throw new IllegalStateException("an EnumMap has written no type of its keys");
                }
                return out.found;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        protected void annotateClass(Class<?> type) {
            if (type.isEnum()) {
                found = type;
            }
        }
    }
}
