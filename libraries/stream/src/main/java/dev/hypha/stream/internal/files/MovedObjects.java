package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Recognizes an object under a new key, by the ETag of one that has just gone on any worker. Not thread safe.
final class MovedObjects {
    /// A listing may miss both keys, and [ObjectTwins] may leave the new one out of another.
    private static final int LISTINGS_MAX = 3;

    private record Gone(Map<Long, ObjectMark> byKey, Map<Long, ObjectMark> byVersion) {}

    private final Warnings warnings;
    private final Deque<Gone> byListing = new ArrayDeque<>();
    private boolean hasWarned;

    MovedObjects(Warnings warnings) {
        this.warnings = warnings;
        nextListing();
    }

    void nextListing() {
        byListing.addFirst(new Gone(new HashMap<>(), new HashMap<>()));
        if (byListing.size() > LISTINGS_MAX) {
            byListing.removeLast();
        }
    }

    void add(ObjectMark gone) {
        byListing.getFirst().byKey.put(gone.key(), gone);
        byListing.getFirst().byVersion.put(gone.version(), gone);
    }

    boolean isEmpty() {
        return byListing.stream().allMatch(each -> each.byKey.isEmpty());
    }

    /// Where an object with a new key continues. Short ones may be equal by chance, so they also need a related key.
    Optional<ObjectMark> markOf(StoredObject object) {
        ObjectMark start = ObjectMark.atStart(object);
        Optional<ObjectMark> equal = byListing.stream()
                .flatMap(each -> Stream.ofNullable(each.byVersion.get(start.version())))
                .findFirst();
        if (equal.isEmpty()) {
            return equal;
        }
        Optional<ObjectMark> earlier = earlierKeys(object.path().key()).stream()
                .map(key -> ObjectMark.keyOf(new ObjectPath(object.path().bucket(), key)))
                .flatMap(key -> byListing.stream().flatMap(each -> Stream.ofNullable(each.byKey.get(key))))
                .filter(each -> each.version() == start.version())
                .findFirst()
                .or(() -> equal.filter(each -> Math.max(each.offset(), object.size()) > Mark.SPAN));
        if (earlier.isEmpty()) {
            ObjectTwins.warn(warnings, object);
        } else if (!hasWarned) {
            hasWarned = true;
            warnings.warn(
                    object.path()
                            + " has the content of an object that has just gone. Such objects count as moved, and are not read again unless the option 'read-copies' is yes");
        }
        return earlier.map(each -> each.movedTo(start.key()));
    }

    /// The key without some of its folders, without its ending, and with the ending of a draft.
    private static List<String> earlierKeys(String key) {
        List<String> keys = new ArrayList<>(List.of(key.replaceFirst("\\.[^./]*$", "")));
        Stream.of("._COPYING_", ".tmp", ".temp", ".part", ".partial", ".inprogress")
                .forEach(ending -> keys.add(key + ending));
        int[] starts = IntStream.range(0, key.length())
                .filter(at -> at == 0 || key.charAt(at - 1) == '/')
                .toArray();
        for (int from = 0; from < starts.length; from++) {
            for (int to = from + 1; to < starts.length; to++) {
                keys.add(key.substring(0, starts[from]) + key.substring(starts[to]));
            }
        }
        return keys;
    }
}
