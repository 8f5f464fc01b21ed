package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import java.util.HashMap;
import java.util.Map;

/// Notices new keys with the ETag of an object in the last listing. A move is a copy and then a deletion, and a listing
/// may fall between the two. So such a key is left out of one listing, after which [MovedObjects] can decide. Not
/// thread
/// safe.
final class ObjectTwins {
    private record Seen(LongPlaces keys, LongPlaces versions, LongPlaces repeated, Map<Long, StoredObject> heldBack) {
        Seen() {
            this(new LongPlaces(), new LongPlaces(), new LongPlaces(), new HashMap<>());
        }
    }

    /// So many are kept for warnings.
    private static final int NAMED_MAX = 100;

    private final ObjectDecoder.Shared shared;
    private final boolean followsMoves;
    private Seen before = new Seen();
    private Seen now = new Seen();

    /// @param followsMoves false if the workers cannot tell each other of objects that have gone
    ObjectTwins(ObjectDecoder.Shared shared, boolean followsMoves) {
        this.shared = shared;
        this.followsMoves = followsMoves;
    }

    void begin() {
        now = new Seen();
    }

    /// Returns false if an object must wait for the next listing.
    boolean admits(StoredObject object, ObjectMark mark) {
        if (object.size() == 0
                || !shared.settings().follows()
                || !shared.settings().knowsCopies()) {
            return true;
        }
        now.keys.add(mark.key());
        (now.versions.has(mark.version()) ? now.repeated : now.versions).add(mark.version());
        boolean isTwin = !before.keys.has(mark.key()) && before.versions.has(mark.version());
        if (isTwin && now.heldBack.size() < NAMED_MAX) {
            now.heldBack.put(mark.version(), object);
        }
        return !isTwin;
    }

    void end() {
        before.heldBack.forEach((version, object) -> {
            if (now.repeated.has(version) || !followsMoves) {
                warn(shared.warnings(), object);
            }
        });
        before = now;
    }

    static void warn(Warnings warnings, StoredObject object) {
        warnings.warn(
                object.path()
                        + " has the content of an earlier object, and is read too; keep copies out of the input, or set the option 'read-copies' to yes");
    }
}
