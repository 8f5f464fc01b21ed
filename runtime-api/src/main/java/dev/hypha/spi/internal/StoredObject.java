package dev.hypha.spi.internal;

/// One version of an object.
///
/// @param etag changes with its content; without quotes
public record StoredObject(ObjectPath path, long size, String etag) {
    /// Whether its ETag has the form of an MD5 of its content or of its parts. Other stores make it from a time.
    public boolean hasContentHash() {
        return etag.matches("(?!0{32})\\p{XDigit}{32}(-\\d+)?");
    }
}
