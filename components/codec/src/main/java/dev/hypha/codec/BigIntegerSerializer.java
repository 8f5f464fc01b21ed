package dev.hypha.codec;

import java.math.BigInteger;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes integers in the format of Fory, but of any length: the number of bytes, then the bytes.
final class BigIntegerSerializer extends ImmutableSerializer<BigInteger> {
    BigIntegerSerializer(Config config) {
        super(config, BigInteger.class);
    }

    @Override
    public void write(WriteContext context, BigInteger value) {
        write(context.getBuffer(), value);
    }

    @Override
    public BigInteger read(ReadContext context) {
        return read(context.getBuffer());
    }

    static void write(MemoryBuffer buffer, BigInteger value) {
        byte[] bytes = value.toByteArray();
        buffer.writeVarUInt32Small7(bytes.length);
        buffer.writeBytes(bytes);
    }

    static BigInteger read(MemoryBuffer buffer) {
        int length = buffer.readVarUInt32Small7();
        if (length <= 0) {
            throw WireErrors.malformed("a number has a length of " + length + " bytes");
        }
        buffer.checkReadableBytes(length);
        return new BigInteger(buffer.readBytes(length));
    }

    @Override
    public boolean readDataAlwaysAdvances() {
        return true;
    }
}
