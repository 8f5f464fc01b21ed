package dev.hypha;

import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// The values of an exception's fields, as strings by path. `docs/protocol.md`, "Fields", has the format.
///
/// A field is written by the codec of arguments, unless [FieldTexts] can write it: older nodes read only that form, and
/// its records and enums need no catalogue. These nodes take an encoded field for one that was not sent.
final class FieldValues {
    private static final String NOT_SENT = "!";
    private static final String WITH_REASON = NOT_SENT + " ";

    /// Has the version of the form, and is followed by the codec's bytes in Base64.
    private static final String ENCODED = NOT_SENT + "2:";

    /// As for a message: every failure carries its fields, and its handle keeps them, whether or not anybody asks.
    private static final int BYTES_MAX = 64 * 1024;
    private static final int FIRST_BYTES = 256;
    private static final int REASON_CHARS_MAX = 1_000;
    private static final String TOO_LARGE = WITH_REASON
            + "it is nested too deeply, or all fields together have more than " + BYTES_MAX + " bytes; shorten it";

    private final Map<String, String> byPath;
    private final FieldTexts texts;
    private final @Nullable ValueCodec codec;
    private int bytesLeft = BYTES_MAX;

    /// @param codec null outside a runtime
    FieldValues(Map<String, String> byPath, @Nullable ValueCodec codec) {
        this.byPath = byPath;
        this.texts = new FieldTexts(byPath);
        this.codec = codec;
    }

    static boolean needCodec(Map<String, String> byPath) {
        return byPath.values().stream().anyMatch(each -> each.startsWith(ENCODED));
    }

    /// Adds a value, or a mark that it cannot be sent.
    void put(String path, Type type, Callable<@Nullable Object> field) {
        try {
            @Nullable Object value = field.call();
            if (value != null && !texts.tryPut(path, type, value)) {
                byPath.put(path, codec == null ? NOT_SENT : encode(HttpFields.toPlain(type, value), codec));
            }
        } catch (Exception | LinkageError | StackOverflowError e) {
            // Only the refusal of a type is known to quote no value.
            String reason = String.valueOf(e.getMessage());
            if (e instanceof WireException && reason.startsWith("HYP-WIRE-002")) {
                byPath.put(path, WITH_REASON + ThrowableCopy.cut(reason, REASON_CHARS_MAX));
            } else {
                byPath.put(path, reason.startsWith("HYP-WIRE-003") ? TOO_LARGE : NOT_SENT);
            }
        }
    }

    /// Writes as for a store, because a durable call further up may let the failure pass.
    private String encode(Object value, ValueCodec values) {
        values.check(value, bytesLeft);
        WireWriter out = new WireWriter(values.forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
        ScopedValue.where(SharedValues.STORING, true).run(() -> out.writeValue(value));
        ByteBuffer bytes = out.buffer().flip();
        if (bytes.remaining() > bytesLeft) {
            return TOO_LARGE;
        }
        bytesLeft -= bytes.remaining();
        return ENCODED + StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(bytes));
    }

    /// Makes a value.
    ///
    /// @throws IllegalArgumentException if it was not sent, or cannot be read here
    @Nullable
    Object get(String path, Type type) throws ReflectiveOperationException {
        String stored = byPath.getOrDefault(path, "");
        if (stored.startsWith(WITH_REASON)) {
            throw new IllegalArgumentException("its field " + path + " was not sent: "
                    + stored.substring(WITH_REASON.length()) + ". Or make the field transient");
        }
        return stored.startsWith(ENCODED)
                ? decode(path, type, stored.substring(ENCODED.length()))
                : texts.get(path, type);
    }

    private Object decode(String path, Type type, String base64) {
        if (codec == null) {
            throw new IllegalArgumentException(
                    "its field " + path + " needs the types of a runtime; take the failure from the call's handle");
        }
        try {
            WireReader in =
                    new WireReader(codec, ByteBuffer.wrap(Base64.getDecoder().decode(base64)));
            Object plain = Objects.requireNonNull(codec.read(in));
            in.expectEnd();
            return HttpFields.fromPlain(type, plain);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            // Without the cause: the message of a record's constructor would put the value into the log.
            throw new IllegalArgumentException(
                    "its field " + path + " has a value that is in no catalogue here, or"
                            + " does not fit this version of its class; give the caller the types of the node that has thrown it");
        }
    }
}
