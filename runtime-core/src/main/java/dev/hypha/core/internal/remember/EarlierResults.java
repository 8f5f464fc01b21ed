package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.NodeLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results that a folder had when a scope last opened it. Each piece is read once for all scopes. Large results
/// stay on the disk, and only their own bytes are read again when they are needed. Thread safe.
final class EarlierResults {
    private static final Logger LOG = NodeLog.of(EarlierResults.class);
    private static final int SMALL_BYTES = 256;

    /// Up to this size, opening a file takes longer than reading the result. So these stay in memory while they fit.
    private static final int MEDIUM_BYTES = 64 << 10;

    private final ResultHome.Pieces home;
    private final CheckpointStore store;
    private final StoredFingerprints fingerprints;
    private final Map<CallKey, Stored> newest = new HashMap<>();
    private final Set<CheckpointKey> pieces = new HashSet<>();

    /// Guards the next two fields, so that finding a result does not wait for a flush.
    private final Object saving = new Object();

    private final Set<CheckpointKey> unread = new TreeSet<>();

    /// When the lists of pieces last changed. As long as only this object changes them, they need no new listing.
    private List<Long> changeTimes = List.of();

    private long roomBytes = Runtime.getRuntime().maxMemory() / 16;
    private volatile boolean hasFirstFormat;

    /// @param older another result of the same call
    record Stored(ResultKey key, Content content, @Nullable Stored older) {}

    sealed interface Content {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record InMemory(byte[] bytes) implements Content {}

    /// @param checksum of the bytes when the store checked their piece
    private record InPiece(CheckpointKey piece, int position, int length, int checksum) implements Content {}

    EarlierResults(ResultHome.Pieces home) {
        this.home = home;
        store = home.store();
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
            List<Long> now = home.changeTimes();
            if (now.isEmpty() || !now.equals(changeTimes)) {
                Set<CheckpointKey> listed = new HashSet<>(store.list(ResultPiece.FIRST_SCOPE));
                listed.addAll(store.list(ResultPiece.SCOPE));
                if (!listed.containsAll(pieces) || !listed.containsAll(unread)) {
                    return false;
                }
                unread.addAll(listed);
                changeTimes = now;
            }
            unread.stream()
                    .filter(piece -> !pieces.contains(piece))
                    .gather(Gatherers.windowFixed(home.batchSize()))
                    .forEach(this::index);
            unread.clear();
            return true;
        }
    }

    private void index(List<CheckpointKey> batch) {
        Map<CheckpointKey, ByteBuffer> loaded = batch.size() > 1 ? loadIfWhole(batch) : Map.of();
        for (CheckpointKey piece : batch) {
            @Nullable ByteBuffer bytes = loaded.get(piece);
            index(piece, bytes == null ? read(piece) : ResultPiece.read(piece.scope(), bytes));
        }
    }

    private Map<CheckpointKey, ByteBuffer> loadIfWhole(List<CheckpointKey> batch) {
        try {
            return store.loadAll(batch);
        } catch (CheckpointException e) {
            return Map.of(); // reading them one by one shows which is damaged
        }
    }

    private void index(CheckpointKey piece, List<ResultPiece.Entry> results) {
        for (ResultPiece.Entry each : results) {
            Content content = contentOf(each, piece);
            newest.compute(each.key().call(), (_, older) -> new Stored(each.key(), content, older));
        }
        pieces.add(piece);
        if (piece.scope().equals(ResultPiece.FIRST_SCOPE)) {
            hasFirstFormat = true;
        }
    }

    private Content contentOf(ResultPiece.Entry result, CheckpointKey piece) {
        int length = result.bytes().remaining();
        if (length > Math.clamp(roomBytes, SMALL_BYTES, MEDIUM_BYTES)) {
            return new InPiece(piece, result.position(), length, checksumOf(result.bytes()));
        }
        roomBytes -= length;
        byte[] bytes = new byte[length];
        result.bytes().get(bytes);
        return new InMemory(bytes);
    }

    private static int checksumOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /// Stores a piece, which the next scope will read.
    void save(CheckpointKey piece, ByteBuffer content) {
        synchronized (saving) {
            boolean wasCurrent = home.changeTimes().equals(changeTimes);
            home.save(piece, content);
            unread.add(piece);
            changeTimes = wasCurrent ? home.changeTimes() : List.of();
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

    /// Empty if its piece has been deleted or damaged since it was read.
    Optional<byte[]> bytesOf(Stored result) {
        return switch (result.content) {
            case InMemory(var bytes) -> Optional.of(bytes);
            case InPiece(var piece, var position, var length, var checksum) -> {
                Optional<byte[]> bytes =
                        home.load(piece, position, length).filter(it -> checksumOf(ByteBuffer.wrap(it)) == checksum);
                if (bytes.isEmpty()) {
                    var _ = read(piece); // reports a damaged piece, and deletes it
                }
                yield bytes;
            }
        };
    }

    private List<ResultPiece.Entry> read(CheckpointKey piece) {
        try {
            return store.load(piece)
                    .map(bytes -> ResultPiece.read(piece.scope(), bytes))
                    .orElse(List.of());
        } catch (CheckpointException e) {
            if (e.kind() != CheckpointException.Kind.CORRUPT) {
                throw e;
            }
            LOG.warn(
                    "HYP-CKPT-008 the remembered results {} in {} are damaged, so their calls run again", piece, store);
            store.delete(List.of(piece));
            return List.of();
        }
    }
}
