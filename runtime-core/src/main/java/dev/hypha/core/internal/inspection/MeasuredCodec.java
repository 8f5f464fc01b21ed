package dev.hypha.core.internal.inspection;

import dev.hypha.spi.NodeReadings.CodecReadings;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Measures the bytes and the time that a codec processes. A node has one only if it has listeners.
///
/// Reading the clock twice is expensive compared with encoding a small value. Therefore only one of [#PERIOD] values
/// is measured, and its time is multiplied by that number.
public final class MeasuredCodec implements ValueCodec {
    private static final int PERIOD = 16;

    private final ValueCodec codec;
    private final Side writing;
    private final Side reading;

    /// The measurements of one direction.
    private static final class Side {
        final LongAdder bytes = new LongAdder();
        final LongAdder nanos = new LongAdder();
        /// Updates may be lost, which only makes the period longer.
        private int turn;

        boolean isTimed() {
            return (++turn & (PERIOD - 1)) == 0;
        }

        void passed(long size, long start) {
            bytes.add(size);
            if (start != 0) {
                nanos.add((System.nanoTime() - start) * PERIOD);
            }
        }
    }

    public MeasuredCodec(ValueCodec codec) {
        this(codec, new Side(), new Side());
    }

    private MeasuredCodec(ValueCodec codec, Side writing, Side reading) {
        this.codec = codec;
        this.writing = writing;
        this.reading = reading;
    }

    @Override
    public ValueCodec forStore(BiConsumer<Class<?>, Set<String>> fields) {
        return around(codec.forStore(fields));
    }

    /// Adds the work of another codec to these measurements.
    public ValueCodec around(ValueCodec other) {
        return new MeasuredCodec(other, writing, reading);
    }

    public CodecReadings readings() {
        return new CodecReadings(writing.bytes.sum(), reading.bytes.sum(), writing.nanos.sum(), reading.nanos.sum());
    }

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        long start = writing.isTimed() ? System.nanoTime() : 0;
        int before = out.buffer().position();
        codec.write(value, out);
        writing.passed(Math.max(0, out.buffer().position() - before), start);
    }

    @Override
    public @Nullable Object read(WireReader in) {
        long start = reading.isTimed() ? System.nanoTime() : 0;
        int before = in.buffer().position();
        @Nullable Object value = codec.read(in);
        reading.passed(in.buffer().position() - before, start);
        return value;
    }

    @Override
    public boolean isReadyToWrite(Type declared) {
        return codec.isReadyToWrite(declared);
    }

    @Override
    public boolean isReadyToRead(Type declared, WireReader in) {
        return codec.isReadyToRead(declared, in);
    }

    @Override
    public void check(Object value, int bytesMax) {
        codec.check(value, bytesMax);
    }

    @Override
    public void prepare(Type declared) {
        codec.prepare(declared);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return codec.copy(value);
    }
}
