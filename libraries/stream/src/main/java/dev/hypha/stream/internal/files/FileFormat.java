package dev.hypha.stream.internal.files;

import java.util.Iterator;
import java.util.Optional;

/// Determines from the top of a file how its lines are read. The answer must not change when the file grows.
@FunctionalInterface
public interface FileFormat<T> {
    /// The part of a file that has the events.
    ///
    /// @param skipped the number of lines above it
    record Body<T>(int skipped, LineDecoder<T> decoder) {}

    /// Returns the body, or nothing if more lines are needed.
    ///
    /// @param top the first whole lines, as UTF-8
    /// @param isAll whether no more lines will be offered
    Optional<Body<T>> body(Iterator<byte[]> top, boolean isAll);

    /// A format without a header.
    static <T> FileFormat<T> of(LineDecoder<T> decoder) {
        return (_, _) -> Optional.of(new Body<>(0, decoder));
    }
}
