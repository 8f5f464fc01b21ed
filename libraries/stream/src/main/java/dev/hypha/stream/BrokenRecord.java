package dev.hypha.stream;

import java.util.List;
import java.util.Optional;

/// Input that is not an event, with the key and the headers that it had. Bytes are in Base64.
///
/// @param origin where it was, such as a partition and an offset
/// @param reason why it cannot be read
/// @param value empty for a record without one
/// @param key empty if it had none, as in a file
/// @param headers in their order; names may repeat
public record BrokenRecord(
        String origin, String reason, Optional<String> value, Optional<String> key, List<Header> headers) {
    /// Copies the headers.
    public BrokenRecord {
        headers = List.copyOf(headers);
    }

    /// A header of a record.
    ///
    /// @param value in Base64; empty if the header has only a name
    public record Header(String name, Optional<String> value) {}

    /// Input that has neither a key nor headers.
    public static BrokenRecord of(Broken input) {
        return new BrokenRecord(
                input.origin(), input.reason(), Optional.of(input.base64()), Optional.empty(), List.of());
    }

    /// The same without its key and headers.
    public Broken withoutKey() {
        return new Broken(origin, reason, value.orElse(""));
    }
}
