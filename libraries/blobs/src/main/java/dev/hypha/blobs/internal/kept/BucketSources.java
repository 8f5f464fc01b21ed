package dev.hypha.blobs.internal.kept;

import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// What a `Bucket` says about the files that have its parts.
///
/// @param shuffle names them together, also after some were made again
/// @param sources in the order of their calls; at least one
public record BucketSources(String shuffle, List<Source> sources) {
    private static final String VERSION = "1";
    private static final int PARTS = 4;

    /// The file of one call, and a worker that has it.
    public record Source(String id, NodeId holder) {}

    /// The [#shuffle] of a key, without reading the rest.
    public static String shuffleOf(String key) {
        return partsOf(key)[1];
    }

    /// A key from which only [#shuffleOf] can be read.
    public static String keyOfName(String shuffle) {
        return String.join(":", VERSION, shuffle, "", "");
    }

    private static String[] partsOf(String key) {
        String[] parts = key.split(":", -1);
        if (parts.length != PARTS || !parts[0].equals(VERSION)) {
            throw Location.unknownKey();
        }
        return parts;
    }

    /// Reads a key.
    ///
    /// @throws IllegalArgumentException if [#key] has not written it
    public static BucketSources parse(String key) {
        String[] parts = partsOf(key);
        List<NodeId> holders = Location.parseNodes(parts[2]);
        List<Source> sources = new ArrayList<>();
        for (String each : parts[3].split(",", -1)) {
            int holder = each.length() > Location.ID_CHARS ? Integer.parseInt(each.substring(Location.ID_CHARS)) : -1;
            if (holder < 0 || holder >= holders.size()) {
                throw Location.unknownKey();
            }
            sources.add(new Source(each.substring(0, Location.ID_CHARS), holders.get(holder)));
        }
        return new BucketSources(parts[1], sources);
    }

    /// Has the name of each worker only once, as there may be thousands of sources.
    public String key() {
        Map<NodeId, Integer> numbers = new LinkedHashMap<>();
        StringJoiner all = new StringJoiner(",");
        for (Source each : sources) {
            numbers.putIfAbsent(each.holder, numbers.size());
            all.add(each.id + numbers.get(each.holder));
        }
        return String.join(":", VERSION, shuffle, Location.textOf(numbers.keySet()), all.toString());
    }
}
