package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;

/// Writes one value into another writer, and can take it back.
final class FixedWriter extends WireWriter {
    /// A text may be twice as long in Fory's form, so Fory decides about all that could reach `bytesMax`.
    static final int BYTES_MAX = CodecLimits.DEFAULTS.bytesMax() / 4;

    /// Saves copying a large array for the few components behind it.
    private static final int SLACK_BYTES = 256;

    final FixedForm.Budget budget;
    private final WireWriter target;
    private int start;

    FixedWriter(ValueCodec codec, WireWriter target, int objectsMax) {
        super(codec, target.buffer());
        this.budget = new FixedForm.Budget(objectsMax);
        this.target = target;
        this.start = buffer().position();
    }

    @Override
    protected void grow(int needed) {
        int written = written();
        if (needed > BYTES_MAX - written) {
            throw new IllegalArgumentException("too large for the fixed form");
        }
        target.ensure(needed + SLACK_BYTES);
        buffer(target.buffer());
        start = buffer().position() - written;
    }

    int written() {
        return buffer().position() - start;
    }

    void takeBack() {
        buffer().position(start);
    }
}
