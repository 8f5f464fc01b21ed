package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The codec of [ValueCodec#forStore].
///
/// The collections of `Set.of` and `Map.of` are read in the order in which they were written. A `HashSet` or a
/// `HashMap` is written as a linked one instead: those that a release has stored must keep the order of their hashes,
/// in which their readers have already seen them.
record StoreCodec(ForyCodec codec, BiConsumer<Class<?>, Set<String>> fields) implements ValueCodec {
    @Override
    public void write(@Nullable Object value, WireWriter out) {
        int begin = out.buffer().position();
        codec.write(value, out);
        if (value == null || !codec.mayContainCollections(value)) {
            return;
        }
        try {
            StoredRead read = new StoredRead((_, _) -> {}, true);
            ByteBuffer written = out.buffer().duplicate().flip().position(begin);
            @Nullable Object linked = codec.read(new WireReader(codec, written), 0, read);
            if (read.hasLinked()) {
                out.buffer().position(begin);
                codec.write(linked, out);
            }
        } catch (WireException e) {
            // Another version of the code may read what this one cannot.
            out.buffer().position(begin);
            codec.write(value, out);
        }
    }

    @Override
    public @Nullable Object read(WireReader in) {
        return codec.read(in, 0, new StoredRead(fields, false));
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return codec.copy(value);
    }
}
