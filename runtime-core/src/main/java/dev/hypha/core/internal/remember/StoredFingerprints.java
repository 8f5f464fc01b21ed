package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// The fingerprints in a folder, from which a later run can say what has changed. Each is a piece, named by its
/// function's id and its hash, and numbered in the order of their first use. Thread safe.
final class StoredFingerprints {
    private static final String SCOPE = "code-2";

    /// A program that sets a field anew for each call would otherwise wait for the disk each time.
    private static final int ADDED_MAX = 200;

    private final CheckpointStore store;
    private final Map<String, CheckpointKey> pieces = new HashMap<>();
    private final Map<Long, Long> firstByFunction = new HashMap<>();
    private final Map<String, Fingerprint> inMemory = new HashMap<>();
    private int added;

    StoredFingerprints(CheckpointStore store) {
        this.store = store;
        for (CheckpointKey piece : new TreeSet<>(store.list(SCOPE))) {
            if (piece.part().matches("\\p{XDigit}{16}-\\p{XDigit}{16}")) {
                pieces.put(piece.part(), piece);
                firstByFunction.putIfAbsent(
                        HexFormat.fromHexDigitsToLong(piece.part(), 0, 16),
                        HexFormat.fromHexDigitsToLong(piece.part(), 17, 33));
            }
        }
    }

    private static String nameOf(long function, long hash) {
        return HexFormat.of().toHexDigits(function) + "-" + HexFormat.of().toHexDigits(hash);
    }

    /// Stores a fingerprint if it is new, and returns whether the folder has it.
    synchronized boolean add(long function, Fingerprint fingerprint) {
        String name = nameOf(function, fingerprint.hash());
        boolean isFirst = firstByFunction.putIfAbsent(function, fingerprint.hash()) == null;
        if (!pieces.containsKey(name) && (isFirst || added < ADDED_MAX)) {
            added++;
            CheckpointKey piece = new CheckpointKey(SCOPE, pieces.size(), name);
            pieces.put(name, piece);
            inMemory.put(name, fingerprint); // the folder may be read-only
            store.save(piece, fingerprint.write());
        }
        return pieces.containsKey(name);
    }

    /// The fingerprint of a result. One of the first format belongs to the first that its function had here, so
    /// that later changes are seen.
    synchronized long hashOf(long function, ResultKey result) {
        return result.isUnrecorded()
                ? firstByFunction.getOrDefault(function, ResultKey.UNRECORDED)
                : result.fingerprint();
    }

    synchronized Optional<Fingerprint> find(long function, ResultKey result) {
        String name = nameOf(function, hashOf(function, result));
        try {
            return Optional.ofNullable(pieces.get(name))
                    .map(piece -> inMemory.computeIfAbsent(
                            name, _ -> store.load(piece).map(Fingerprint::read).orElse(null)));
        } catch (CheckpointException e) {
            return Optional.empty(); // its results then fit only a fingerprint with the same hash
        }
    }
}
