package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import org.jspecify.annotations.Nullable;

/// How the values of one declared type are written without their definition. `docs/protocol.md` has the bytes.
///
/// Any exception of [#write] only means that the value does not have this form; Fory then writes or refuses it.
interface FixedForm {
    /// Two nodes that have the same text for a type have the same form.
    String definition();

    /// How deep the forms within it are nested.
    default int depth() {
        return 0;
    }

    void write(@Nullable Object value, FixedWriter out);

    @Nullable
    Object read(WireReader in, Budget budget);

    /// Counts the records and elements of one value. Beyond a few dozen, Fory's generated code is faster, and its
    /// definitions hardly count.
    final class Budget {
        static final int OBJECTS_MAX = 128;

        private int left = OBJECTS_MAX;

        void take(int objects) {
            if (objects < 0 || objects > left) {
                throw WireErrors.malformed("a value of the fixed form has more than " + OBJECTS_MAX + " objects");
            }
            left -= objects;
        }
    }
}
