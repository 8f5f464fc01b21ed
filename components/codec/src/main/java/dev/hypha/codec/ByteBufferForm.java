package dev.hypha.codec;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The remaining bytes of a buffer, and its order. The sender's position stays, and the receiver's is 0.
final class ByteBufferForm implements PlainForm {
    /// Fory has ids for the last two, so they cannot be written as the first.
    static final List<Class<?>> TYPES = List.of(
            ByteBuffer.class,
            ByteBuffer.allocate(0).getClass(),
            MemorySegment.NULL.asByteBuffer().getClass());

    @Override
    public Object toPlain(Object value, int depthMax) {
        ByteBuffer buffer = (ByteBuffer) value;
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return List.of(bytes, buffer.order().equals(ByteOrder.LITTLE_ENDIAN));
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        List<?> parts = PlainForm.parts(plain, 2);
        return ByteBuffer.wrap((byte[]) parts.get(0))
                .order((Boolean) parts.get(1) ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    }
}
