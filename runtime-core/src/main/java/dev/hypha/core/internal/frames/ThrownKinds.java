package dev.hypha.core.internal.frames;

import dev.hypha.ThrowableData;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/// Additional data of a throwable, which follows its fields in an OUTCOME if the caller can read it. Rules for
/// retries need this data, but stack traces do not show it: whether the throwable results from a call that was given
/// up, and the superclasses of the throwable and its causes.
final class ThrownKinds {
    private static final int GIVEN_UP = 1;
    private static final int THROWABLES_MAX = 256;

    private ThrownKinds() {}

    static void write(ThrowableData thrown, WireWriter out) {
        out.writeByte((byte) (thrown.isGivenUp() ? GIVEN_UP : 0));
        List<List<String>> kinds = new ArrayList<>();
        for (Optional<ThrowableData> each = Optional.of(thrown);
                each.isPresent() && kinds.size() < THROWABLES_MAX;
                each = each.get().cause()) {
            kinds.add(each.get().superclasses());
        }
        out.writeVarInt(kinds.size());
        for (List<String> each : kinds) {
            out.writeVarInt(each.size());
            each.forEach(out::writeString);
        }
    }

    /// Returns the throwable with the additional data, or unchanged if there is none.
    static ThrowableData read(ThrowableData thrown, WireReader in) {
        if (in.remaining() == 0) {
            return thrown;
        }
        boolean givenUp = (in.readByte() & GIVEN_UP) != 0;
        Queue<List<String>> kinds = new ArrayDeque<>();
        int throwables = readCount(in, "throwables with their superclasses");
        for (int i = 0; i < throwables; i++) {
            List<String> superclasses = new ArrayList<>();
            int count = readCount(in, "superclasses");
            for (int j = 0; j < count; j++) {
                superclasses.add(in.readText());
            }
            kinds.add(superclasses);
        }
        return known(thrown, kinds, givenUp);
    }

    static int readCount(WireReader in, String what) {
        int count = in.readVarInt();
        if (count < 0 || count > in.remaining()) {
            throw new WireException("HYP-WIRE-001 " + Integer.toUnsignedString(count) + " " + what);
        }
        return count;
    }

    private static ThrowableData known(ThrowableData thrown, Queue<List<String>> kinds, boolean givenUp) {
        List<String> own = kinds.isEmpty() ? List.of() : kinds.remove();
        Optional<ThrowableData> cause =
                kinds.isEmpty() ? thrown.cause() : thrown.cause().map(it -> known(it, kinds, false));
        return new ThrowableData(thrown.type(), thrown.message(), thrown.frames(), cause, thrown.suppressed())
                .knowing(own, givenUp);
    }
}
