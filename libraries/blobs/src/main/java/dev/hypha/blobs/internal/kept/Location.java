package dev.hypha.blobs.internal.kept;

import dev.hypha.NodeId;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a `Kept` or `Buckets` says about its value. Whoever knows the id can read it.
///
/// @param name the first id, which stays when the value is made again
/// @param id that of the stored value
/// @param holders the workers that have it, as far as is known; at least one
/// @param bytes an estimate of the heap that an object takes, or the size of a file of buckets
/// @param grace how long its worker keeps it without a renewal
/// @param checksum of buckets; it ignores the order within each
/// @param buckets their number; 0 for an object
public record Location(
        String name,
        String id,
        List<NodeId> holders,
        long bytes,
        Duration grace,
        Kind kind,
        int buckets,
        long checksum) {
    /// The length of each id, so that a list of them needs no separator.
    public static final int ID_CHARS = 22;

    private static final String VERSION = "1";
    private static final int ID_BYTES = 16;
    private static final int PARTS = 9;
    private static final SecureRandom RANDOM = new SecureRandom();

    public enum Kind {
        OBJECT,
        /// An object that its function could not make again.
        UNIQUE_OBJECT,
        BUCKETS
    }

    public static String newId() {
        byte[] bytes = new byte[ID_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /// Splits ids that were joined.
    static List<String> ids(String joined) {
        return IntStream.range(0, joined.length() / ID_CHARS)
                .mapToObj(each -> joined.substring(each * ID_CHARS, (each + 1) * ID_CHARS))
                .toList();
    }

    /// Reads a key.
    ///
    /// @throws IllegalArgumentException if [#key] has not written it
    public static Location parse(String key) {
        String[] parts = key.split(":", -1);
        if (parts.length != PARTS || !parts[0].equals(VERSION) || parts[2].length() != ID_CHARS) {
            throw unknownKey();
        }
        return new Location(
                parts[1],
                parts[2],
                parseNodes(parts[3]),
                Long.parseLong(parts[4]),
                Duration.ofMillis(Long.parseLong(parts[5])),
                Kind.valueOf(parts[6]),
                Integer.parseInt(parts[7]),
                Long.parseLong(parts[8]));
    }

    static IllegalArgumentException unknownKey() {
        return new IllegalArgumentException("HYP-PIPE-005 a Kept or a bucket has a key that this release of Hypha has"
                + " not made; take them only from Kept.of, Buckets.of and a pipeline");
    }

    static List<NodeId> parseNodes(String text) {
        return Stream.of(text.split(",", -1)).map(NodeId::new).toList();
    }

    static String textOf(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
    }

    public String key() {
        return String.join(
                ":",
                VERSION,
                name,
                id,
                textOf(holders),
                Long.toString(bytes),
                Long.toString(grace.toMillis()),
                kind.name(),
                Integer.toString(buckets),
                Long.toString(checksum));
    }

    /// The same value under the name of an earlier one, and on other workers.
    public Location as(String first, Collection<NodeId> others) {
        return new Location(first, id, List.copyOf(others), bytes, grace, kind, buckets, checksum);
    }

    /// Leaves out the id.
    @Override
    public String toString() {
        return (kind == Kind.BUCKETS ? "the buckets on " : "the kept value on ") + textOf(holders);
    }
}
