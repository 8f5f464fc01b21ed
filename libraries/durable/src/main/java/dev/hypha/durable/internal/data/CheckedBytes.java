package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.hypha.durable.DurableException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Bytes of the codec behind their CRC-32C. Without it most damage would be read as another value.
public final class CheckedBytes {
    /// What a row without bytes has. Its content cannot be read.
    public static final CheckedBytes MISSING = new CheckedBytes(new byte[0]);

    private final byte[] stored;

    private CheckedBytes(byte[] stored) {
        this.stored = stored;
    }

    public static CheckedBytes of(ByteBuffer content) {
        ByteBuffer all = ByteBuffer.allocate(Integer.BYTES + content.remaining());
        return new CheckedBytes(
                all.putInt(checksum(content)).put(content.duplicate()).array());
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static CheckedBytes stored(byte @Nullable [] stored) {
        return stored == null ? MISSING : new CheckedBytes(stored);
    }

    /// The array itself, which must not be changed.
    @JsonValue
    public byte[] toStore() {
        return stored;
    }

    public int size() {
        return stored.length - Integer.BYTES;
    }

    /// Checks the bytes, and returns them without the checksum.
    ///
    /// @param what names the data in the message
    /// @throws DurableException if the bytes are damaged
    public ByteBuffer content(String what) {
        ByteBuffer all = ByteBuffer.wrap(stored);
        if (size() < 0 || all.getInt() != checksum(all)) {
            throw Errors.damaged("the checksum of " + what + " is wrong");
        }
        return all.slice();
    }

    private static int checksum(ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CheckedBytes that && Arrays.equals(stored, that.stored);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(stored);
    }
}
