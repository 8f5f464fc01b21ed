package dev.hypha.codec;

import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import org.apache.fory.Fory;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;

/// A Fory instance for writing, with its scratch buffer.
final class Encoder extends Engine {
    /// A larger scratch buffer is released after use.
    private static final int SCRATCH_KEPT_BYTES = 64 << 10;

    private static final int SCRATCH_INITIAL_BYTES = 256;

    /// The size from which copying twice costs more than the preparation for copying once.
    private static final int IN_PLACE_BYTES_MIN = 4 << 10;

    private static final int IN_PLACE_SLACK_BYTES = 256;
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
    private static final byte[] NOTHING = new byte[0];

    private final CodecLimits limits;
    private final WireErrors refusals;
    private final Fory fory;
    private final MemoryBuffer output = MemoryBuffer.fromByteArray(NOTHING);
    private MemoryBuffer scratch = MemoryBuffer.newHeapBuffer(SCRATCH_INITIAL_BYTES);

    Encoder(ForyFactory factory, CodecLimits limits, Nesting[] nestings) {
        super(nestings);
        this.limits = limits;
        this.refusals = new WireErrors(limits);
        this.fory = factory.writer(this);
    }

    /// Returns the bytes that are written before a value of a type. As a side effect, this generates the code for
    /// writing the type, which instances that are created later share.
    MemoryBuffer header(Class<?> type) {
        MemoryBuffer header = MemoryBuffer.newHeapBuffer(SCRATCH_INITIAL_BYTES);
        WriteContext out = fory.getWriteContext();
        out.prepare(header, null);
        fory.getTypeResolver().writeTypeInfo(out, fory.getTypeResolver().getTypeInfo(type));
        out.reset();
        return header;
    }

    /// Writes a value at a level of nesting of user codecs.
    ///
    /// @param bulk an estimate of the size of the large parts, in bytes
    void write(Object value, long bulk, WireWriter out, int atLevel) {
        start(atLevel);
        if (bulk > limits.bytesMax()) {
            throw WireErrors.limit("texts and arrays", bulk, "bytesMax", limits.bytesMax());
        }
        if (bulk < IN_PLACE_BYTES_MIN) {
            writeByScratch(value, out);
        } else {
            writeInPlace(value, (int) Math.min(bulk + bulk / 16 + IN_PLACE_SLACK_BYTES, MAX_ARRAY_BYTES), out);
        }
    }

    /// Writes a small value into the scratch buffer, which is probably in the processor's cache, and copies it to
    /// the output.
    private void writeByScratch(Object value, WireWriter out) {
        MemoryBuffer to = scratch;
        to.writerIndex(0);
        serialize(to, value);
        if (to.size() > SCRATCH_KEPT_BYTES) {
            scratch = MemoryBuffer.newHeapBuffer(SCRATCH_INITIAL_BYTES);
        }
        putAll(to, out);
    }

    /// Writes a large value directly into the outgoing buffer, so that it is copied only once. If the estimate
    /// was too low, Fory has silently switched to an array of its own; then that array is copied.
    private void writeInPlace(Object value, int guess, WireWriter out) {
        out.ensure(guess);
        ByteBuffer target = out.buffer();
        int room = target.remaining();
        if (target.hasArray()) {
            output.initHeapBuffer(target.array(), target.arrayOffset() + target.position(), room);
        } else {
            output.initByteBuffer(target.slice(), room);
        }
        output.writerIndex(0);
        try {
            serialize(output, value);
            if (hasMoved(target)) {
                putAll(output, out);
            } else {
                checkBytes(output.writerIndex());
                target.position(target.position() + output.writerIndex());
            }
        } finally {
            output.initHeapBuffer(NOTHING, 0, 0);
        }
    }

    /// Whether Fory has switched to another array than the target's. A direct target has no array.
    @SuppressWarnings({"ReferenceEquality", "ByteBufferBackingArray"}) // the identity of the array matters
    private boolean hasMoved(ByteBuffer target) {
        byte[] now = output.getHeapMemory();
        return target.hasArray() ? now != target.array() : now != null;
    }

    private void serialize(MemoryBuffer to, Object value) {
        try {
            fory.serialize(to, value);
        } catch (RuntimeException | StackOverflowError e) {
            spoil();
            throw refusals.onWrite(value, e);
        }
    }

    private void putAll(MemoryBuffer from, WireWriter out) {
        int size = from.writerIndex();
        checkBytes(size);
        out.ensure(size);
        out.buffer().put(from.getHeapMemory(), 0, size);
    }

    private void checkBytes(int size) {
        if (size > limits.bytesMax()) {
            throw WireErrors.limit("an encoded value", size, "bytesMax", limits.bytesMax());
        }
    }
}
