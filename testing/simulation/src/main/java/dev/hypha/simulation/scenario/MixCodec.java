package dev.hypha.simulation.scenario;

import dev.hypha.DataFile;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.testkit.internal.mix.MixFunctions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Encodes the two types of the mix that need a codec. The real one generates code on real threads.
final class MixCodec implements ValueCodec {
    /// Stands in the place of the number of an attempt.
    private static final int FILE = -1;

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        if (value instanceof DataFile file) {
            out.writeInt(FILE);
            out.writeString(DataFiles.write(file));
        } else {
            out.writeInt(((MixFunctions.Step) Objects.requireNonNull(value)).attempt());
        }
    }

    @Override
    public Object read(WireReader in) {
        int attempt = in.readInt();
        return attempt == FILE ? DataFiles.read(in.readText()) : new MixFunctions.Step(attempt);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return switch (value) {
            case byte[] bytes -> bytes.clone();
            case DataFile file -> DataFiles.read(DataFiles.write(file));
            case null, default -> value;
        };
    }
}
