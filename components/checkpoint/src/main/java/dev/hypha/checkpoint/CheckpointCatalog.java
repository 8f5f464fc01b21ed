package dev.hypha.checkpoint;

import dev.hypha.checkpoint.CheckpointException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The checkpoints of one job in a store: which are complete, what belongs to them, and what may be deleted.
///
/// A checkpoint is complete once its [Manifest] is stored. This happens in one atomic step, after all its pieces are
/// stored. A crash before that leaves pieces that no manifest names; they are never read, and [#discardUnfinished]
/// deletes them. Thread safe. Several processes may read, but only one at a time should commit; if two do, one of them
/// is refused.
public final class CheckpointCatalog {
    /// The size of the chunks into which pieces are divided, in bytes.
    public static final int CHUNK_BYTES = 8 << 20;

    private static final int BATCH_BYTES = 4 * CHUNK_BYTES;

    /// The block size of most file systems; other block sizes are smaller.
    private static final int ALIGNMENT_BYTES = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointCatalog.class);
    private static final String CLAIM = "claim";

    private final CheckpointStore store;
    private final String scope;

    /// Gives access to the checkpoints of a job.
    ///
    /// @param store contains them
    /// @param scope the job's own scope in the store, as in [CheckpointKey]
    public CheckpointCatalog(CheckpointStore store, String scope) {
        this.store = store;
        this.scope = CheckpointKey.checkScope(scope);
    }

    /// The job's scope.
    ///
    /// @return the scope
    public String scope() {
        return scope;
    }

    // ---- writing

    /// A number that no checkpoint of the job has, complete or not.
    ///
    /// @return one more than the largest
    public long nextNumber() {
        return store.list(scope).stream().mapToLong(CheckpointKey::number).max().orElse(-1) + 1;
    }

    /// Reserves a number that no checkpoint has, for this caller alone, so that two processes that work on the same
    /// job never write into one checkpoint. Stores an empty piece, which is deleted with the checkpoint.
    ///
    /// @param least the smallest acceptable number
    /// @return the number
    public long claim(long least) {
        return claim(least, 1);
    }

    /// Reserves one of the numbers `least`, `least + stride` and so on, as [#claim(long)] does. If all callers use
    /// the same stride, and multiples of it for `least`, each of them owns all numbers up to the next multiple.
    ///
    /// @param least the smallest acceptable number
    /// @param stride the distance between the numbers, at least 1
    /// @return the number
    public long claim(long least, int stride) {
        long number = least;
        while (!store.create(new CheckpointKey(scope, number, CLAIM), ByteBuffer.allocate(0))) {
            number += stride;
        }
        return number;
    }

    /// Stores the piece of a partition. Any process may do this, once for each partition and checkpoint.
    ///
    /// @param number the checkpoint, which is not complete yet
    /// @param partition the partition
    /// @return a stream for the content; after closing it, the caller acknowledges its piece
    public PieceWriter writer(long number, int partition) {
        return new PieceWriter(store, scope, number, partition, CHUNK_BYTES);
    }

    /// Stores the piece of a partition.
    ///
    /// @param number the checkpoint
    /// @param partition the partition
    /// @param content writes the content
    /// @return what was stored
    public Piece write(long number, int partition, Content content) {
        PieceWriter writer = writer(number, partition);
        try (writer) {
            content.writeTo(writer);
        } catch (IOException e) {
            throw new CheckpointException(
                    Kind.UNAVAILABLE,
                    "partition " + partition + " of " + scope + "#" + number + " cannot be written",
                    e);
        }
        return writer.piece();
    }

    /// Stores the pieces of several partitions that are already in memory, in large batches, which stores flush
    /// only once if they can. The batch that waits to be stored needs its own size again, up to 32 MB.
    ///
    /// @param number the checkpoint, which is not complete yet
    /// @param contents the chunks of each partition: each has at most [#CHUNK_BYTES] and is not empty; they are
    ///     read from position to limit, and not changed
    /// @return what was stored, in the order of partitions
    public List<Piece> writeAll(long number, SortedMap<Integer, List<ByteBuffer>> contents) {
        List<Piece> pieces = new ArrayList<>();
        Map<CheckpointKey, ByteBuffer> batch = new LinkedHashMap<>();
        long batched = 0;
        for (Map.Entry<Integer, List<ByteBuffer>> partition : contents.entrySet()) {
            CRC32C checksum = new CRC32C();
            long bytes = 0;
            int chunks = 0;
            for (ByteBuffer chunk : partition.getValue()) {
                if (!chunk.hasRemaining() || chunk.remaining() > CHUNK_BYTES) {
                    throw new IllegalArgumentException(
                            "a chunk has 1 to " + CHUNK_BYTES + " bytes, was " + chunk.remaining());
                }
                checksum.update(chunk.duplicate());
                bytes += chunk.remaining();
                batched += chunk.remaining();
                batch.put(new CheckpointKey(scope, number, Piece.part(partition.getKey(), chunks++)), chunk);
                if (batched >= BATCH_BYTES) {
                    store.saveAll(batch);
                    batch.clear();
                    batched = 0;
                }
            }
            pieces.add(new Piece(partition.getKey(), chunks, bytes, (int) checksum.getValue()));
        }
        if (!batch.isEmpty()) {
            store.saveAll(batch);
        }
        return pieces;
    }

    /// Allocates memory for a chunk, outside the heap and aligned so that disks can read from it. A store that
    /// bypasses the operating system's file cache does not need to copy content in such memory.
    ///
    /// @param arena allocates and frees the memory
    /// @param bytes at least this many, at most [#CHUNK_BYTES]
    /// @return an empty buffer with room for that many bytes
    public static ByteBuffer newChunk(Arena arena, int bytes) {
        long whole = (long) Math.ceilDiv(bytes, ALIGNMENT_BYTES) * ALIGNMENT_BYTES;
        return arena.allocate(whole, ALIGNMENT_BYTES).asByteBuffer();
    }

    /// Content that can write itself to a stream.
    @FunctionalInterface
    public interface Content {
        /// Writes all of it.
        ///
        /// @param out the destination, which must not be closed
        /// @throws IOException if the content cannot be read from its source
        void writeTo(OutputStream out) throws IOException;
    }

    /// Makes a checkpoint complete, after all its pieces were stored: stores the manifest that names them, in one
    /// atomic step.
    ///
    /// @param manifest what belongs to it
    /// @throws IllegalStateException if it is complete already: another process works on the same job
    public void commit(Manifest manifest) {
        CheckpointCommit.store(store, scope, manifest);
    }

    // ---- reading

    /// Returns the complete checkpoints whose manifests can be read and whose pieces all exist. Damaged ones are
    /// skipped with a warning.
    ///
    /// @return their manifests, the newest first
    public List<Manifest> complete() {
        List<CheckpointKey> keys = store.list(scope);
        Set<CheckpointKey> present = new HashSet<>(keys);
        List<Manifest> complete = new ArrayList<>();
        for (CheckpointKey key : keys.reversed()) {
            if (CheckpointCommit.isManifest(key)) {
                readable(key, present).ifPresent(complete::add);
            }
        }
        return complete;
    }

    private Optional<Manifest> readable(CheckpointKey key, Set<CheckpointKey> present) {
        try {
            Optional<Manifest> manifest = store.load(key).map(bytes -> Manifest.read(key, bytes));
            manifest.ifPresent(it -> checkPresent(it, present));
            return manifest;
        } catch (CheckpointException e) {
            if (e.kind() != Kind.CORRUPT) {
                throw e;
            }
            LOG.warn("the checkpoint {}#{} is skipped: {}", scope, key.number(), e.getMessage());
            return Optional.empty();
        }
    }

    private void checkPresent(Manifest manifest, Set<CheckpointKey> present) {
        firstMissing(manifest.number(), manifest.pieces(), present).ifPresent(key -> {
            throw new CheckpointException(Kind.CORRUPT, "the stored piece " + key + " is missing");
        });
    }

    private Optional<CheckpointKey> firstMissing(long number, List<Piece> pieces, Set<CheckpointKey> present) {
        for (Piece piece : pieces) {
            for (int chunk = 0; chunk < piece.chunks(); chunk++) {
                CheckpointKey key = new CheckpointKey(scope, number, Piece.part(piece.partition(), chunk));
                if (!present.contains(key)) {
                    return Optional.of(key);
                }
            }
        }
        return Optional.empty();
    }

    /// Whether this process finds the pieces that others have stored. It does not if each has a store of its own,
    /// such as a folder on its own disk.
    ///
    /// @param number the checkpoint
    /// @param pieces its pieces
    /// @return true if all their chunks are in the store
    public boolean has(long number, List<Piece> pieces) {
        return firstMissing(number, pieces, new HashSet<>(store.list(scope))).isEmpty();
    }

    /// The newest complete checkpoint.
    ///
    /// @return its manifest
    public Optional<Manifest> latest() {
        return complete().stream().findFirst();
    }

    /// Reads the piece of a partition.
    ///
    /// @param number the checkpoint
    /// @param piece as the manifest names it
    /// @return its content
    public InputStream read(long number, Piece piece) {
        return new PieceReader(store, scope, number, piece);
    }

    /// Restores the newest undamaged checkpoint. If one turns out to be damaged while it is read, the previous one
    /// is used, with a warning.
    ///
    /// @param restore builds a state from a checkpoint; may be called several times, and unfinished states are
    ///     dropped
    /// @param <T> the state
    /// @return the state, or empty if there is no undamaged checkpoint
    public <T> Optional<T> restoreLatest(Function<Manifest, T> restore) {
        for (Manifest manifest : complete()) {
            try {
                return Optional.of(restore.apply(manifest));
            } catch (CheckpointException e) {
                if (e.kind() != Kind.CORRUPT) {
                    throw e;
                }
                LOG.warn("the checkpoint {}#{} is skipped: {}", scope, manifest.number(), e.getMessage());
            }
        }
        return Optional.empty();
    }

    // ---- deleting

    /// Deletes a checkpoint, complete or not: its manifest first, so that it is never found incomplete.
    ///
    /// @param number the checkpoint
    public void discard(long number) {
        discardAll(Set.of(number));
    }

    /// Deletes all but the newest complete checkpoints. Newer checkpoints that are not complete yet stay.
    ///
    /// @param count how many to keep, at least 1
    public void retain(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("at least one checkpoint is kept, was " + count);
        }
        List<Manifest> complete = complete();
        if (complete.size() > count) {
            long oldest = complete.get(count - 1).number();
            Set<Long> older = new HashSet<>();
            for (CheckpointKey key : store.list(scope)) {
                if (key.number() < oldest) {
                    older.add(key.number());
                }
            }
            discardAll(older);
        }
    }

    /// Deletes the pieces of checkpoints that were begun and never completed. Call this only while no checkpoint is
    /// being made.
    public void discardUnfinished() {
        Set<Long> unfinished = new HashSet<>();
        Set<Long> finished = new HashSet<>();
        for (CheckpointKey key : store.list(scope)) {
            (CheckpointCommit.isManifest(key) ? finished : unfinished).add(key.number());
        }
        unfinished.removeAll(finished);
        discardAll(unfinished);
    }

    /// Deletes all checkpoints of the job.
    public void discardEverything() {
        Set<Long> all = new HashSet<>();
        store.list(scope).forEach(key -> all.add(key.number()));
        discardAll(all);
    }

    private void discardAll(Set<Long> numbers) {
        if (numbers.isEmpty()) {
            return;
        }
        List<CheckpointKey> keys = store.list(scope).stream()
                .filter(key -> numbers.contains(key.number()))
                .toList();
        store.delete(keys.stream().filter(CheckpointCommit::isManifest).toList());
        store.delete(
                keys.stream().filter(key -> !CheckpointCommit.isManifest(key)).toList());
    }

    @Override
    public String toString() {
        return "CheckpointCatalog[" + scope + " in " + store + "]";
    }
}
