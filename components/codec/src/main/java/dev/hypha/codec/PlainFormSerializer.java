package dev.hypha.codec;

import java.nio.ByteBuffer;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.Serializer;

/// Writes and reads values in their [PlainForm].
final class PlainFormSerializer<T> extends Serializer<T> {
    private static final int OBJECT_BYTES = 48;

    private final PlainForm form;
    private final int depthMax;

    PlainFormSerializer(Config config, Class<T> type, PlainForm form, CodecLimits limits) {
        super(config, type, false, false);
        this.form = form;
        this.depthMax = limits.depthMax();
    }

    @Override
    public void write(WriteContext context, T value) {
        context.writeRef(form.toPlain(value, depthMax));
    }

    @Override
    @SuppressWarnings("unchecked") // a direct buffer arrives as one on the heap; nobody can declare these classes
    public T read(ReadContext context) {
        context.reserveGraphMemory(OBJECT_BYTES);
        Object value = form.fromPlain(context.readRef());
        return value instanceof ByteBuffer ? (T) value : type.cast(value);
    }
}
