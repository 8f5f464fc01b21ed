package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.text.Separator;
import java.util.List;
import java.util.Optional;

/// Makes an event of a line of valid UTF-8.
@FunctionalInterface
public interface LineDecoder<T> {
    /// A line after which the following ones would be misread, so that it cannot be set aside.
    final class RestUnreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        RestUnreadable(String reason) {
            super(reason);
        }
    }

    /// Returns the event, or nothing for a line without content.
    ///
    /// @throws IllegalArgumentException if the line is broken, with the reason
    Optional<T> decode(byte[] bytes, int from, int length);

    /// A quicker way to the same events, for rows of the usual form. It stops at a row that is left to [#decode], near
    /// the end of the array, or when the events fill a batch. The bytes may be invalid, and any thread may call it.
    ///
    /// @param until no row is taken that begins here or later
    /// @return the position of the first row that was not taken
    default int decodeUsual(byte[] bytes, int from, int until, List<T> events) {
        return from;
    }

    /// What the user should know about the line that [#decode] has just accepted.
    default Optional<String> doubt() {
        return Optional.empty();
    }

    /// Whether the meaning of a row depends on rows above it, and those that it has decoded do not decide.
    default boolean needsRowsAbove(byte[] row) {
        return false;
    }

    /// Whether a line is known to be whole although it has no line end.
    default boolean isWhole(byte[] line) {
        return false;
    }

    /// Whether rows are JSON, whose objects need no line end between them.
    default boolean isJson() {
        return false;
    }

    /// The separator of fields, if they may have line ends in quotes.
    default Optional<Separator> separator() {
        return Optional.empty();
    }

    /// Each line is an event, even an empty one.
    static <T> LineDecoder<T> text(DataType<T> type) {
        if (type.raw() != String.class) {
            throw new IllegalArgumentException("lines of text are events of the type String, and the program reads "
                    + type.raw().getSimpleName() + "; use json-lines, or read strings and map them");
        }
        return (bytes, from, length) -> Optional.of(Erasure.<T>of(new String(bytes, from, length, UTF_8)));
    }
}
