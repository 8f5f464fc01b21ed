package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import org.jspecify.annotations.Nullable;

/// The codec for values that a user's codec writes inside another value. It is the same codec, with the current level
/// of nesting.
record Nesting(ForyCodec codec, int level, @Nullable StoredRead stored) implements ValueCodec {
    @Override
    public void write(@Nullable Object value, WireWriter out) {
        codec.write(value, out, level);
    }

    @Override
    public @Nullable Object read(WireReader in) {
        return codec.read(in, level, stored);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return codec.copy(value);
    }
}
