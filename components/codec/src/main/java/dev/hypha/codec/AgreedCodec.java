package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes records, and lists of one record, in their fixed form if one peer has the same, and all other values as ever.
///
/// @param alone the records that are still tried as a value
/// @param inLists those that are still tried as the elements of a value
record AgreedCodec(
        ForyCodec codec, Map<Class<?>, FixedRecord> alone, Map<Class<?>, FixedRecord> inLists, boolean peerReadsLarge)
        implements ValueCodec {
    @Override
    public void write(@Nullable Object value, WireWriter out) {
        Object first = FixedParts.OfList.firstOf(value);
        Object sample = first == null ? value : first;
        Map<Class<?>, FixedRecord> shared = first == null ? alone : inLists;
        FixedRecord form = sample == null ? null : shared.get(sample.getClass());
        if (form == null) {
            codec.write(value, out);
        } else if (!writeFixed(form, first != null, value, out)) {
            shared.remove(Objects.requireNonNull(sample).getClass()); // each further attempt could cost an exception
            codec.write(value, out);
        }
    }

    private boolean writeFixed(FixedRecord form, boolean isList, @Nullable Object value, WireWriter target) {
        FixedWriter out =
                new FixedWriter(codec, target, peerReadsLarge ? form.large.objectsMax() : FixedForm.Budget.OBJECTS_MAX);
        try {
            out.writeByte(isList ? FixedForms.LIST_MARK : FixedForms.MARK);
            out.writeLong(form.id);
            (isList ? form.ofList() : form).write(value, out);
            if (out.written() <= FixedWriter.BYTES_MAX) {
                form.large.count(out.budget);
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
    public boolean isReadyToWrite(Type declared) {
        return (declared instanceof Class<?> type && alone.containsKey(type)) || codec.isReadyToWrite(declared);
    }

    @Override
    public boolean isReadyToRead(Type declared, WireReader in) {
        return codec.isReadyToRead(declared, in);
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
