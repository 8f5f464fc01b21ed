package dev.hypha.units.internal;

import dev.hypha.spi.internal.Digest;
import java.util.regex.Pattern;

/// The identity of a file.
///
/// @param sha256 in hexadecimal; also its name on a worker's disk
record Blob(String sha256, long bytes) {
    static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    Blob {
        if (!HASH.matcher(sha256).matches() || bytes < 0) {
            throw new IllegalArgumentException("a file has a SHA-256 and a size");
        }
    }

    static Blob of(Digest content) {
        return new Blob(content.text(), content.bytes());
    }
}
