package dev.hypha.codec;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The bytes of a generated message of Protobuf.
final class ProtobufForm implements PlainForm {
    private final Method write;
    private final Method parse;

    ProtobufForm(Class<?> type) {
        write = LibraryMethods.find(type, "toByteArray");
        parse = LibraryMethods.find(type, "parseFrom", byte[].class);
    }

    static boolean isMessage(Class<?> type) {
        for (@Nullable Class<?> each = type; each != null; each = each.getSuperclass()) {
            if (each.getName().equals("com.google.protobuf.AbstractMessageLite")) {
                return !Modifier.isAbstract(type.getModifiers())
                        && !type.getName().equals("com.google.protobuf.DynamicMessage");
            }
        }
        return false;
    }

    /// Protobuf writes messages that it refuses or changes when it reads them, so the writer tries that.
    @Override
    public Object toPlain(Object value, int depthMax) {
        Object bytes = LibraryMethods.call(write, value);
        if (!fromPlain(bytes).equals(value)) {
            throw WireErrors.malformed(
                    "a " + value.getClass().getName()
                            + " would not arrive equal, as it has extensions or a text with half a surrogate pair; send its bytes");
        }
        return bytes;
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        return LibraryMethods.call(parse, null, Objects.requireNonNull(plain, "a message has no bytes"));
    }
}
