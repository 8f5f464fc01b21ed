package dev.hypha.codec;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import java.nio.ByteBuffer;
import org.apache.fory.Fory;
import org.apache.fory.context.ReadContext;
import org.apache.fory.memory.MemoryBuffer;
import org.jspecify.annotations.Nullable;

/// A Fory instance for reading.
final class Decoder extends Engine {
    private static final byte[] NOTHING = new byte[0];

    private final CodecLimits limits;
    private final WireErrors refusals;
    private final Fory fory;
    private final ForeignVersions versions;
    private final PreparedTypes prepared;
    private final MemoryBuffer input = MemoryBuffer.fromByteArray(NOTHING);
    private @Nullable StoredRead stored;

    Decoder(ForyFactory factory, CodecLimits limits, Nesting[] nestings, PreparedTypes prepared) {
        super(nestings);
        this.limits = limits;
        this.refusals = new WireErrors(limits);
        this.fory = factory.reader(this);
        this.versions = new ForeignVersions(fory.getTypeResolver(), prepared::add);
        this.prepared = prepared;
    }

    /// Generates the code for reading a type. Instances that are created later share it.
    ///
    /// @param header the bytes that an encoder writes before a value of the type
    void learn(MemoryBuffer header) {
        ReadContext in = fory.getReadContext();
        in.prepare(header, null, false);
        fory.getTypeResolver().readTypeInfo(in);
        in.reset();
    }

    /// Reads a value at a level of nesting of user codecs.
    @Nullable
    Object read(WireReader in, int atLevel, @Nullable StoredRead asStored) {
        start(atLevel);
        stored = asStored;
        ByteBuffer from = in.buffer();
        int size = Math.min(from.remaining(), limits.bytesMax());
        if (from.hasArray()) {
            input.initHeapBuffer(from.array(), from.arrayOffset() + from.position(), size);
        } else if (from.isDirect()) {
            input.initByteBuffer(from.slice(from.position(), size), size);
        } else {
            byte[] copy = new byte[size];
            from.get(from.position(), copy);
            input.initHeapBuffer(copy, 0, size);
        }
        input.readerIndex(0);
        try {
            Object value = deserialize();
            from.position(from.position() + input.readerIndex());
            return value;
        } catch (WireException e) {
            throw size < from.remaining() && input.readerIndex() >= size - Long.BYTES ? tooManyBytes(e) : e;
        } finally {
            input.initHeapBuffer(NOTHING, 0, 0);
            stored = null;
        }
    }

    @Override
    Nesting nested() {
        Nesting plain = super.nested();
        return stored == null ? plain : new Nesting(plain.codec(), plain.level(), stored);
    }

    /// Whether a set or a map of this read keeps the order in which it was written.
    boolean keepsOrder(boolean immutable, int size) {
        return stored != null && size > 1 && stored.keepsOrder(immutable);
    }

    /// Does the same as Fory's own method, but the versions of types are still available after an error.
    private @Nullable Object deserialize() {
        ReadContext context = fory.getReadContext();
        context.prepare(input, null, false);
        try {
            byte flags = input.readByte();
            if (flags != 0) {
                throw WireErrors.malformed("a value must begin with 0, and began with " + flags);
            }
            Object value = context.readRootRef();
            versions.check(context);
            if (value != null) {
                prepared.addClassOf(value);
            }
            if (stored != null) {
                ForeignVersions.reportFields(context, stored.fields());
            }
            return value;
        } catch (RuntimeException | Error e) {
            if (hasOverflown(e)) {
                spoil();
            }
            throw refusals.onRead(e, versions.describe(context, input));
        } finally {
            context.reset();
        }
    }

    private WireException tooManyBytes(Throwable cause) {
        return new WireException(
                "HYP-WIRE-003 an encoded value exceeds the limit bytesMax = " + limits.bytesMax(), cause);
    }
}
