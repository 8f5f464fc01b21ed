package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes records in their fixed form if one peer has the same, and all other values as ever.
record AgreedCodec(ForyCodec codec, Map<Class<?>, FixedRecord> shared) implements ValueCodec {
    @Override
    public void write(@Nullable Object value, WireWriter out) {
        FixedRecord form = value == null ? null : shared.get(value.getClass());
        if (form == null) {
            codec.write(value, out);
        } else if (!writeFixed(form, value, new FixedWriter(codec, out))) {
            shared.remove(Objects.requireNonNull(value).getClass()); // each further attempt could cost an exception
            codec.write(value, out);
        }
    }

    private static boolean writeFixed(FixedRecord form, @Nullable Object value, FixedWriter out) {
        try {
            out.writeByte(FixedForms.MARK);
            out.writeLong(form.id);
            form.write(value, out);
            if (out.written() <= FixedWriter.BYTES_MAX) {
                return true;
            }
        } catch (RuntimeException e) {
            // Fory writes it, or says why not.
        }
        out.takeBack();
        return false;
    }

    @Override
    public @Nullable Object read(WireReader in) {
        return codec.read(in);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return codec.copy(value);
    }
}
