package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// An object, or a prefix of objects, as in `s3://bucket/logs`. Nothing in it is escaped.
///
/// @param key empty for the whole bucket
public record ObjectPath(String bucket, String key) {
    private static final String SCHEME = "s3://";

    /// Whether a path is meant to name a bucket.
    public static boolean is(String text) {
        return text.strip().regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    /// Reads a path. Slashes at its end do not count.
    ///
    /// @throws IllegalArgumentException with the rest of a sentence that begins with the option's name
    public static ObjectPath parse(String text) {
        String[] parts = (is(text) ? text.strip().substring(SCHEME.length()) : "").split("/", 2);
        if (!parts[0].matches("[A-Za-z0-9][\\w.-]{1,254}")) {
            // Other tools take keys in front of the bucket.
            throw new IllegalArgumentException(
                    "must look like s3://bucket/prefix, was '" + text.replaceFirst("(?s)//.*@", "//***@")
                            + "'; the server and the keys belong into the nodes' section s3");
        }
        return new ObjectPath(parts[0], parts.length == 1 ? "" : parts[1].replaceFirst("/+$", ""));
    }

    /// What the keys below this path begin with.
    public String prefix() {
        return key.isEmpty() ? "" : key + "/";
    }

    /// What follows the last slash of its key.
    public String name() {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    /// A path below this one.
    public ObjectPath resolve(String below) {
        return new ObjectPath(bucket, prefix() + below);
    }

    /// The rest of a key below this path; empty for this path itself.
    public String relativize(ObjectPath below) {
        return below.equals(this) ? "" : below.key.substring(prefix().length());
    }

    /// A relative path with the names in a key, as far as this machine can have them. It never leads upwards.
    public static Path localNames(String key) {
        Path path = Path.of("");
        for (String each : key.split("/", -1)) {
            String name = each.matches("\\.*") ? "_" : each.replaceAll("[\\\\\\p{Cc}]|(?<=^.):", "_");
            name = name.getBytes(UTF_8).length > 255 ? name.substring(name.length() - 60) : name;
            try {
                path = path.resolve(name);
            } catch (InvalidPathException e) {
                path = path.resolve(name.replaceAll("[^\\w.=-]", "_"));
            }
        }
        return path;
    }

    @Override
    public String toString() {
        return SCHEME + bucket + (key.isEmpty() ? "" : "/" + key);
    }
}
