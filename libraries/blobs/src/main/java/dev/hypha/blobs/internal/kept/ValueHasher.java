package dev.hypha.blobs.internal.kept;

import dev.hypha.core.internal.remember.CanonicalValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Gives equal values the same hash in every JVM. `hashCode` does not for enums and arrays, and for all that contains
/// them. Used by one thread.
public final class ValueHasher {
    private static final int FIRST_BYTES = 256;

    private final CanonicalValues canonical;
    private final WireWriter out;
    private final CRC32C crc = new CRC32C();

    /// For any value that can be sent. Equal objects of a class that is no record may have different hashes.
    public static ValueHasher ofValues(ValueCodec values) {
        return new ValueHasher(values, false);
    }

    /// Refuses such objects.
    static ValueHasher ofKeys(ValueCodec values) {
        return new ValueHasher(values, true);
    }

    private ValueHasher(ValueCodec values, boolean isForKeys) {
        canonical = new CanonicalValues(new Leaves(values.forStore((_, _) -> {}), isForKeys), _ -> true);
        out = new WireWriter(canonical, ByteBuffer.allocate(FIRST_BYTES));
    }

    /// Returns the hash of a value.
    ///
    /// @throws dev.hypha.spi.WireException if it contains an object that could not be sent
    public long hash(@Nullable Object value) {
        if (value instanceof String text) {
            return mix(text.hashCode()); // which Java defines by the characters
        } else if (isWholeNumber(value)) {
            return mix(((Number) Objects.requireNonNull(value)).longValue());
        }
        out.buffer().clear();
        canonical.write(value, out);
        crc.reset();
        crc.update(out.buffer().array(), 0, out.buffer().position());
        return mix(crc.getValue());
    }

    /// They are equal whatever their width, so that two shuffles agree if one has an `int` and the other a `long`.
    private static boolean isWholeNumber(@Nullable Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    /// The finalizer of SplitMix64 (Steele, Lea and Flood 2014).
    static long mix(long value) {
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
        return bits ^ bits >>> 31;
    }

    /// Writes the usual fields of keys without the codec, which takes several times as long.
    private record Leaves(ValueCodec others, boolean isForKeys) implements ValueCodec {
        @Override
        public void write(@Nullable Object value, WireWriter out) {
            switch (value) {
                case null -> out.writeBoolean(false);
                case Number number when isWholeNumber(number) -> out.writeLong(number.longValue());
                case Double number -> out.writeLong(Double.doubleToLongBits(number));
                case Float number -> out.writeInt(Float.floatToIntBits(number));
                case Boolean flag -> out.writeBoolean(flag);
                case Enum<?> constant -> out.writeString(constant.name());
                case byte[] bytes -> out.writeBytes(bytes);
                case int[] numbers -> out.writeInts(numbers);
                case long[] numbers -> out.writeLongs(numbers);
                case double[] numbers -> out.writeDoubles(numbers);
                case Object other
                when isForKeys && !isValueOfJdk(other) ->
                    throw new IllegalArgumentException(
                            "HYP-PIPE-005 a " + other.getClass().getName() + " cannot be"
                                    + " the key of a bucket or a part of one, because equal ones may be encoded differently;"
                                    + " use a string, or a record of its fields");
                default -> others.write(value, out);
            }
        }

        /// The collections that come here have a comparator, or are queues.
        private static boolean isValueOfJdk(Object value) {
            return (value.getClass().isArray() || value.getClass().getName().startsWith("java."))
                    && !(value instanceof Collection || value instanceof Map);
        }

        @Override
        public Object read(WireReader in) {
            throw new UnsupportedOperationException("this form is only hashed");
        }

        @Override
        public @Nullable Object copy(@Nullable Object value) {
            return others.copy(value);
        }
    }
}
