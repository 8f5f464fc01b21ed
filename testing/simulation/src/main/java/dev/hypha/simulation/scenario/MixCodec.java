package dev.hypha.simulation.scenario;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.testkit.internal.mix.MixFunctions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Encodes the one type of the mix that needs a codec. The real one generates code on real threads.
final class MixCodec implements ValueCodec {
    @Override
    public void write(@Nullable Object value, WireWriter out) {
        out.writeInt(((MixFunctions.Step) Objects.requireNonNull(value)).attempt());
    }

    @Override
    public Object read(WireReader in) {
        return new MixFunctions.Step(in.readInt());
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return value instanceof byte[] bytes ? bytes.clone() : value;
    }
}
