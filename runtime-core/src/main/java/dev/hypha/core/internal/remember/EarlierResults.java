package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.spi.internal.NodeLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results that a folder had when a scope last opened it. Each piece is read once for all scopes, and large results
/// stay on the disk until they are needed. Thread safe.
final class EarlierResults {
    private static final Logger LOG = NodeLog.of(EarlierResults.class);
    private static final int SMALL_BYTES = 256;

    /// Up to this size, reading a whole piece for one result wastes most of it. So these stay in memory while they fit.
    private static final int MEDIUM_BYTES = 64 << 10;

    private final CheckpointStore store;
    private final Path folder;
    private final StoredFingerprints fingerprints;
    private final Map<CallKey, Stored> newest = new HashMap<>();
    private final Set<CheckpointKey> pieces = new HashSet<>();

    /// Guards the next two fields, so that finding a result does not wait for a flush.
    private final Object saving = new Object();

    private final Set<CheckpointKey> unread = new TreeSet<>();

    /// When the lists of pieces last changed. As long as only this object changes them, they need no new listing.
    private List<Long> changeTimes = List.of();

    /// Most programs ask in about the order in which its results were stored.
    private Map<ResultKey, byte[]> lastPiece = Map.of();

    private long roomBytes = Runtime.getRuntime().maxMemory() / 16;
    private volatile boolean hasFirstFormat;

    /// @param bytes null if they are only in the piece
    /// @param older another result of the same call
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Stored(
            ResultKey key,
            CheckpointKey piece,
            byte @Nullable [] bytes,
            @Nullable Stored older) {}

    /// Creates the folder, or reads it. Its store keeps no file open, and so needs no closing.
    EarlierResults(Path folder) {
        this.folder = folder;
        store = FileCheckpointStore.open(folder);
        fingerprints = new StoredFingerprints(store);
        var _ = update();
    }

    StoredFingerprints fingerprints() {
        return fingerprints;
    }

    /// Reads the pieces that are new.
    ///
    /// @return false if somebody has deleted pieces, so that this object is out of date
    synchronized boolean update() {
        synchronized (saving) {
            List<Long> now = changeTimesNow();
            if (!now.equals(changeTimes)) {
                Set<CheckpointKey> listed = new HashSet<>(store.list(ResultPiece.FIRST_SCOPE));
                listed.addAll(store.list(ResultPiece.SCOPE));
                if (!listed.containsAll(pieces) || !listed.containsAll(unread)) {
                    return false;
                }
                unread.addAll(listed);
                changeTimes = now;
            }
            unread.stream().filter(piece -> !pieces.contains(piece)).forEach(this::index);
            unread.clear();
            return true;
        }
    }

    private List<Long> changeTimesNow() {
        return Stream.of(ResultPiece.FIRST_SCOPE, ResultPiece.SCOPE)
                .map(scope -> folder.resolve(scope).toFile().lastModified())
                .toList();
    }

    private void index(CheckpointKey piece) {
        read(piece).forEach((key, result) -> {
            boolean fits = result.length <= Math.clamp(roomBytes, SMALL_BYTES, MEDIUM_BYTES);
            roomBytes -= fits ? result.length : 0;
            newest.compute(key.call(), (_, older) -> new Stored(key, piece, fits ? result : null, older));
        });
        pieces.add(piece);
        if (piece.scope().equals(ResultPiece.FIRST_SCOPE)) {
            hasFirstFormat = true;
        }
    }

    /// Stores a piece, which the next scope will read.
    void save(CheckpointKey piece, ByteBuffer content) {
        synchronized (saving) {
            boolean wasCurrent = changeTimesNow().equals(changeTimes);
            store.save(piece, content);
            unread.add(piece);
            changeTimes = wasCurrent ? changeTimesNow() : List.of();
        }
    }

    boolean hasFirstFormat() {
        return hasFirstFormat;
    }

    /// The results of a call with any fingerprint, the newest first.
    synchronized List<Stored> find(CallKey call) {
        List<Stored> all = new ArrayList<>();
        for (@Nullable Stored each = newest.get(call); each != null; each = each.older) {
            all.add(each);
        }
        return all;
    }

    synchronized Optional<byte[]> bytesOf(Stored result) {
        if (result.bytes != null) {
            return Optional.of(result.bytes);
        }
        if (!lastPiece.containsKey(result.key)) {
            lastPiece = read(result.piece);
        }
        return Optional.ofNullable(lastPiece.get(result.key));
    }

    private Map<ResultKey, byte[]> read(CheckpointKey piece) {
        try {
            return store.load(piece)
                    .map(bytes -> ResultPiece.read(piece.scope(), bytes))
                    .orElse(Map.of());
        } catch (CheckpointException e) {
            if (e.kind() != CheckpointException.Kind.CORRUPT) {
                throw e;
            }
            LOG.warn(
                    "HYP-CKPT-008 the remembered results {} in {} are damaged, so their calls run again", piece, store);
            store.delete(List.of(piece));
            return Map.of();
        }
    }
}
