package dev.hypha.blobs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.SharedValueException;
import dev.hypha.spi.internal.Digest;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The key of a `Shared`: `1:ID:SHA256:BYTES:KIND`, where 1 is the version of this form.
///
/// The id is the right to read the value. It is a hash of the owner's secret, so a worker can check that secret without
/// having seen it. A node looks up the whole key, so an id does not open another blob.
///
/// @param digest the SHA-256 of the blob
/// @param isFile whether calls get the bytes themselves
record ValueKey(String id, String digest, long bytes, boolean isFile) {
    private static final Pattern FORM =
            Pattern.compile("1:([0-9a-f]{32}):([0-9a-f]{64}):(0|[1-9][0-9]{0,14}):(file|value)");
    private static final int ID_DIGITS = 32;
    private static final int NAME_DIGITS = 8;

    static ValueKey of(String secret, String digest, long bytes, boolean isFile) {
        return new ValueKey(hash(secret, ID_DIGITS), digest, bytes, isFile);
    }

    static ValueKey parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new SharedValueException("HYP-SHARE-003 a Shared has a key that this release of Hypha cannot read;"
                    + " take references from Share.ref(), and give all nodes the same release");
        }
        return new ValueKey(
                parts.group(1),
                parts.group(2),
                Long.parseLong(parts.group(3)),
                parts.group(4).equals("file"));
    }

    private static String hash(String text, int digits) {
        return Digest.of(ByteBuffer.wrap(text.getBytes(UTF_8))).substring(0, digits);
    }

    String text() {
        return "1:" + id + ":" + digest + ":" + bytes + (isFile ? ":file" : ":value");
    }

    boolean isOwnedBy(String secret) {
        return id.equals(hash(secret, ID_DIGITS));
    }

    /// Identifies the value for people, and gives no right.
    String name() {
        return hash(id, NAME_DIGITS);
    }

    @Override
    public String toString() {
        return "the shared " + (isFile ? "file " : "value ") + name() + " (" + bytes + " bytes)";
    }
}
