package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results that a store had when a scope opened it. Large ones stay on the disk until they are needed. Thread safe.
final class EarlierResults {
    private static final Logger LOG = NodeLog.of(EarlierResults.class);
    private static final int SMALL_BYTES = 256;

    /// Up to this size, reading a whole piece for one result wastes most of it. So these stay in memory while they fit.
    private static final int MEDIUM_BYTES = 64 << 10;

    private final CheckpointStore store;
    private final Map<CallKey, byte[]> small = new HashMap<>();
    private final Map<CallKey, CheckpointKey> large = new HashMap<>();

    /// Most programs ask in about the order in which its results were stored.
    private Map<CallKey, byte[]> lastPiece = Map.of();

    private long roomBytes = Runtime.getRuntime().maxMemory() / 16;

    EarlierResults(CheckpointStore store) {
        this.store = store;
        for (CheckpointKey piece : store.list(ResultPiece.SCOPE)) {
            read(piece).forEach((key, result) -> {
                if (result.length <= Math.clamp(roomBytes, SMALL_BYTES, MEDIUM_BYTES)) {
                    roomBytes -= result.length;
                    small.put(key, result);
                } else {
                    small.remove(key);
                    large.put(key, piece);
                }
            });
        }
    }

    synchronized Optional<byte[]> find(CallKey key) {
        @Nullable CheckpointKey piece = large.get(key);
        if (piece == null || small.containsKey(key)) {
            return Optional.ofNullable(small.get(key));
        }
        if (!lastPiece.containsKey(key)) {
            lastPiece = read(piece);
        }
        return Optional.ofNullable(lastPiece.get(key));
    }

    private Map<CallKey, byte[]> read(CheckpointKey piece) {
        try {
            return store.load(piece).map(ResultPiece::read).orElse(Map.of());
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
