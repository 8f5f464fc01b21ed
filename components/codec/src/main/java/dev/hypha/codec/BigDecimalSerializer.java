package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes decimals in the format of Fory, but of any length: scale, precision, digits.
///
/// The number of zeros that the scale implies is limited. Otherwise a few bytes could fill a machine's memory when
/// the number is added to another.
final class BigDecimalSerializer extends ImmutableSerializer<BigDecimal> {
    private static final int ZEROS_MAX = 10_000;

    /// The number of decimal digits that are counted for each byte; a byte actually holds fewer.
    private static final int DIGITS_PER_BYTE = 3;

    BigDecimalSerializer(Config config) {
        super(config, BigDecimal.class);
    }

    @Override
    public void write(WriteContext context, BigDecimal value) {
        MemoryBuffer buffer = context.getBuffer();
        checkScale(value.scale(), value.unscaledValue());
        buffer.writeVarUInt32Small7(value.scale());
        buffer.writeVarUInt32Small7(value.precision());
        BigIntegerSerializer.write(buffer, value.unscaledValue());
    }

    @Override
    public BigDecimal read(ReadContext context) {
        MemoryBuffer buffer = context.getBuffer();
        int scale = buffer.readVarUInt32Small7();
        buffer.readVarUInt32Small7();
        BigInteger unscaled = BigIntegerSerializer.read(buffer);
        checkScale(scale, unscaled);
        return new BigDecimal(unscaled, scale);
    }

    private static void checkScale(int scale, BigInteger unscaled) {
        long digits = (long) (unscaled.bitLength() / Byte.SIZE + 1) * DIGITS_PER_BYTE;
        if (Math.abs((long) scale) > ZEROS_MAX + digits) {
            throw new WireException("HYP-WIRE-003 a BigDecimal of the scale " + scale
                    + " has more zeros than may be left out, " + ZEROS_MAX + "; send its toString()");
        }
    }

    @Override
    public boolean readDataAlwaysAdvances() {
        return true;
    }
}
