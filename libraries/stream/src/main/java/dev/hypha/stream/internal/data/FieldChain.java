package dev.hypha.stream.internal.data;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/// Writes and reads all fields of a record by one method handle each way. The JIT compiler then knows each field's
/// codec and accessor, and boxes no number. Thread safe.
final class FieldChain {
    private static final MethodHandle WRITE =
            find("writeField", void.class, Codec.class, boolean.class, Object.class, ByteWriter.class);
    private static final MethodHandle READ =
            find("readField", Object.class, Codec.class, boolean.class, ByteReader.class);

    private final MethodHandle writer;
    private final MethodHandle reader;

    /// @param isPrimitive for each field, whether it is written without the flag for null
    FieldChain(RecordAccess access, Codec[] codecs, boolean[] isPrimitive) {
        MethodHandle all = MethodHandles.empty(MethodType.methodType(void.class, Object.class, ByteWriter.class));
        MethodHandle[] readers = new MethodHandle[codecs.length];
        for (int field = codecs.length - 1; field >= 0; field--) {
            MethodHandle write = MethodHandles.insertArguments(WRITE, 0, codecs[field], isPrimitive[field]);
            all = MethodHandles.foldArguments(all, MethodHandles.filterArguments(write, 0, access.getter(field)));
            readers[field] = MethodHandles.insertArguments(READ, 0, codecs[field], isPrimitive[field]);
        }
        writer = all;
        reader = MethodHandles.permuteArguments(
                MethodHandles.filterArguments(access.constructor(), 0, readers),
                MethodType.methodType(Object.class, ByteReader.class),
                new int[codecs.length]);
    }

    private static MethodHandle find(String name, Class<?> result, Class<?>... parameters) {
        try {
            return MethodHandles.lookup().findStatic(FieldChain.class, name, MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    static void writeField(Codec codec, boolean isPrimitive, @Nullable Object value, ByteWriter out) {
        if (!isPrimitive) {
            out.flag(value != null);
        }
        if (value != null) {
            codec.write(value, out);
        }
    }

    static @Nullable Object readField(Codec codec, boolean isPrimitive, ByteReader in) {
        return isPrimitive || in.flag() ? codec.read(in) : null;
    }

    void write(Object record, ByteWriter out) {
        try {
            writer.invokeExact(record, out);
        } catch (Throwable e) {
            throw RecordAccess.unchecked(e);
        }
    }

    Object read(ByteReader in) {
        try {
            return (Object) reader.invokeExact(in);
        } catch (Throwable e) {
            throw RecordAccess.unchecked(e);
        }
    }
}
