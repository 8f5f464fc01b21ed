package dev.hypha.core.internal.frames;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// The fields of a throwable and of its causes, which follow the [ThrownKinds] in an OUTCOME if the caller can read
/// them.
public final class ThrownFields {
    private ThrownFields() {}

    /// Writes nothing for the causes after the last one that has fields.
    public static void write(ThrowableData thrown, WireWriter out) {
        if (hasAny(thrown)) {
            out.writeVarInt(thrown.fields().size());
            new TreeMap<>(thrown.fields()).forEach((path, text) -> {
                out.writeString(path);
                out.writeString(text);
            });
            thrown.cause().ifPresent(cause -> write(cause, out));
        }
    }

    /// Gives a failure the caller's codec, with which its exception can be made again.
    public static Failure decodedBy(ValueCodec values, Failure failure) {
        return failure instanceof Failure.Threw(var thrown, var node) && hasAny(thrown)
                ? new Failure.Threw(thrown.decodedBy(values), node)
                : failure;
    }

    /// Removes the fields from a failure that is kept for long.
    public static Failure without(Failure failure) {
        return failure instanceof Failure.Threw(var thrown, var node)
                ? new Failure.Threw(without(thrown), node)
                : failure;
    }

    private static ThrowableData without(ThrowableData thrown) {
        return new ThrowableData(
                        thrown.type(),
                        thrown.message(),
                        thrown.frames(),
                        thrown.cause().map(ThrownFields::without),
                        thrown.suppressed().stream().map(ThrownFields::without).toList())
                .withFields(Map.of());
    }

    private static boolean hasAny(ThrowableData thrown) {
        return !thrown.fields().isEmpty()
                || thrown.cause().filter(ThrownFields::hasAny).isPresent();
    }

    static ThrowableData read(ThrowableData thrown, WireReader in) {
        if (in.remaining() == 0) {
            return thrown;
        }
        Map<String, String> fields = new HashMap<>();
        for (int left = ThrownKinds.readCount(in, "fields"); left > 0; left--) {
            fields.put(in.readText(), in.readText());
        }
        return new ThrowableData(
                        thrown.type(),
                        thrown.message(),
                        thrown.frames(),
                        thrown.cause().map(cause -> read(cause, in)),
                        thrown.suppressed())
                .withFields(fields);
    }
}
