package dev.hypha.blobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.Shared;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Lets a child process read shared values from the files of its node.
public final class ValueFiles {
    private ValueFiles() {}

    /// Does what [Shared#get] does for the call on this thread, and returns the file of the value.
    public static Path find(DistributedRuntime runtime, Shared<?> shared) {
        var _ = SharedValues.find().get(runtime, shared);
        return BlobService.of(runtime).values().fileOf(shared);
    }

    /// Maps or decodes such a file.
    public static Object read(Shared<?> shared, Path file, ValueCodec codec) {
        ValueKey key = ValueKey.parse(shared.key());
        try {
            return key.isFile() ? MappedFile.Mapping.of(file, Arena.ofAuto()).segment() : decode(file, codec);
        } catch (IOException e) {
            throw LoadedValues.removed(key, e);
        }
    }

    static Object decode(Path file, ValueCodec codec) throws IOException {
        WireReader in = new WireReader(codec, ByteBuffer.wrap(Files.readAllBytes(file)));
        @Nullable Object value = in.readValue();
        in.expectEnd();
        return Objects.requireNonNull(Unmodifiable.of(value));
    }
}
