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

    /// Counts the records and elements of one value.
    final class Budget {
        /// Beyond a few dozen, Fory's generated code is faster, and its definitions hardly count.
        static final int OBJECTS_MAX = 128;

        /// While that code is missing. Fory's own limits allow any value of this size.
        static final int LARGE_OBJECTS_MAX = 65_536;

        private final int max;
        private int taken;

        Budget(int max) {
            this.max = max;
        }

        void take(int objects) {
            if (objects < 0 || objects > max - taken) {
                throw WireErrors.malformed("a value of the fixed form has more than " + max + " objects");
            }
            taken += objects;
        }

        /// Sets and maps stay small, because their tables are made before their entries are read.
        void takeHashed(int entries) {
            if (entries > OBJECTS_MAX) {
                throw WireErrors.malformed("a set or map of the fixed form has more than " + OBJECTS_MAX + " entries");
            }
            take(entries);
        }

        int taken() {
            return taken;
        }
    }
}
