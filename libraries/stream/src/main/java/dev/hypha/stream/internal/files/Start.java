package dev.hypha.stream.internal.files;

import java.util.Optional;

/// What becomes of a file that has no [Cursor].
sealed interface Start {
    /// It is read from a mark on.
    ///
    /// @param problem why it counts as one broken line instead, up to its present end
    record At(Mark mark, Optional<String> problem) implements Start {
        At(Mark mark) {
            this(mark, Optional.empty());
        }
    }

    /// The next scan decides, and event time waits for that.
    ///
    /// @param why continues after the file's name
    record Later(String why) implements Start {}

    /// It is not read until it changes.
    record Not() implements Start {}
}
