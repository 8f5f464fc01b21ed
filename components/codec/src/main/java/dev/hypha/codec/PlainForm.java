package dev.hypha.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts the values of a type to values that Fory can write, and back. These are written in their place, and count
/// towards the limits of the whole value.
interface PlainForm {
    /// Converts a value for writing.
    ///
    /// @param depthMax how deep the result may be
    /// @throws dev.hypha.spi.WireException if the value would not arrive equal
    @Nullable
    Object toPlain(Object value, int depthMax);

    /// Converts a value that was read.
    ///
    /// @param plain comes from the network; any exception refuses it
    Object fromPlain(@Nullable Object plain);

    /// Whether values contain others, which add to their depth.
    default boolean nests() {
        return false;
    }

    /// The parts of a plain value that is a list.
    static List<?> parts(@Nullable Object plain, int count) {
        if (plain instanceof List<?> parts && parts.size() == count) {
            return parts;
        }
        throw WireErrors.malformed("a list of " + count + " values is missing");
    }
}
