package dev.hypha.text.internal;

import java.util.Map;
import java.util.Optional;

/// The options of a table for input that has two meanings. Where one is empty, the reader decides and gives a note.
///
/// @param plusIsSign whether `+1` is a number
/// @param headerIsRow whether a line that equals the header is a row
/// @param signIsByFile whether each file has a decimal sign of its own
public record Ambiguities(Optional<Boolean> plusIsSign, Optional<Boolean> headerIsRow, boolean signIsByFile) {
    public static final String DECIMAL_BY = "decimal-by";
    public static final String PLUS = "plus";
    public static final String REPEATED_HEADER = "repeated-header";

    /// Reads these options, and ignores others.
    ///
    /// @throws IllegalArgumentException with the option that is wrong
    public static Ambiguities of(Map<String, String> given) {
        return new Ambiguities(
                read(given, PLUS, "number", "text"),
                read(given, REPEATED_HEADER, "read", "skip"),
                read(given, DECIMAL_BY, "file", "table").orElse(false));
    }

    public boolean keepsRepeatedHeaders() {
        return headerIsRow.orElse(false);
    }

    private static Optional<Boolean> read(Map<String, String> given, String name, String yes, String no) {
        return given.containsKey(name) ? Optional.of(Choices.choice(given, name, yes, no) == 0) : Optional.empty();
    }
}
