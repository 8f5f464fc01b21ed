package dev.hypha.stream;

import java.util.Base64;

/// Input that is not an event.
///
/// @param origin where it was, such as a file and a line
/// @param reason why it cannot be read
/// @param base64 its raw bytes
public record Broken(String origin, String reason, String base64) {
    /// Describes some raw bytes.
    public static Broken of(String origin, String reason, byte[] bytes) {
        return new Broken(origin, reason, Base64.getEncoder().encodeToString(bytes));
    }

    /// The raw bytes.
    public byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }
}
