package dev.hypha.checkpoint.spi;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The base class of stores over plain storage for bytes. It checks sizes and names, and adds a tail to each piece,
/// which reveals damage when the piece is loaded.
///
/// Subclasses implement the methods with `Sealed` in their names, and [#find] and [#remove], exactly as
/// [CheckpointStore] specifies. These are called only while the store is open.
public abstract class SealedStore implements CheckpointStore {
    /// The maximum number of pieces that are sent to a server, or requested from it, at a time.
    protected static final int BATCH_PIECES_MAX = 1_000;

    private static final int BATCH_BYTES = 16 << 20;

    private volatile boolean closed;

    /// Creates the store, for subclasses.
    protected SealedStore() {}

    /// Stores a piece completely or not at all, and replaces one with the same name.
    ///
    /// @param key its name
    /// @param piece its bytes
    protected abstract void saveSealed(CheckpointKey key, SealedPiece piece);

    /// Stores several pieces, one after the other unless a subclass has a faster way.
    ///
    /// @param pieces the bytes by name
    protected void saveAllSealed(Map<CheckpointKey, SealedPiece> pieces) {
        pieces.forEach(this::saveSealed);
    }

    /// Stores pieces in batches for a server, as [#batches] makes them.
    ///
    /// @param pieces the bytes by name, in the order in which they are stored
    /// @param save stores one batch
    protected static void inBatches(
            Map<CheckpointKey, SealedPiece> pieces, Consumer<Map<CheckpointKey, SealedPiece>> save) {
        Map<CheckpointKey, Long> lengths = LinkedHashMap.newLinkedHashMap(pieces.size());
        pieces.forEach((key, piece) -> lengths.put(key, (long) piece.length()));
        for (List<CheckpointKey> keys : batches(lengths)) {
            Map<CheckpointKey, SealedPiece> batch = LinkedHashMap.newLinkedHashMap(keys.size());
            keys.forEach(key -> batch.put(key, Objects.requireNonNull(pieces.get(key))));
            save.accept(batch);
        }
    }

    /// Divides pieces into batches that a server can process in one step without long waits: each has at most
    /// [#BATCH_PIECES_MAX] pieces, and 16 MiB or little more.
    ///
    /// @param lengths the lengths of the pieces in bytes, in the order in which they are stored
    /// @return the names of the pieces in each batch
    protected static List<List<CheckpointKey>> batches(Map<CheckpointKey, Long> lengths) {
        List<List<CheckpointKey>> batches = new ArrayList<>();
        List<CheckpointKey> batch = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<CheckpointKey, Long> each : lengths.entrySet()) {
            batch.add(each.getKey());
            bytes += each.getValue();
            if (bytes >= BATCH_BYTES || batch.size() >= BATCH_PIECES_MAX) {
                batches.add(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            batches.add(batch);
        }
        return batches;
    }

    /// Stores a piece if none with this name exists.
    ///
    /// @param key its name
    /// @param piece its bytes
    /// @return false if one existed
    protected abstract boolean createSealed(CheckpointKey key, SealedPiece piece);

    /// Loads the bytes of the pieces that exist.
    ///
    /// @param keys their names, each once
    /// @return the bytes by name
    protected abstract Map<CheckpointKey, ByteBuffer> loadSealed(Collection<CheckpointKey> keys);

    /// Deletes pieces.
    ///
    /// @param keys their names, at least one
    protected abstract void remove(Collection<CheckpointKey> keys);

    /// The names of all pieces of a scope.
    ///
    /// @param scope the scope
    /// @return the names, in any order
    protected abstract Collection<CheckpointKey> find(String scope);

    /// The scopes that have pieces.
    ///
    /// @return the scopes, in any order
    protected abstract Collection<String> findScopes();

    /// The scopes that have pieces, for a store that can leave out those without a prefix.
    ///
    /// @param prefix as for [#scopes]
    /// @return at least the scopes with that prefix, in any order
    protected Collection<String> findScopesBelow(String prefix) {
        return findScopes();
    }

    /// Releases all resources. Called once.
    protected abstract void release();

    @Override
    public final void save(CheckpointKey key, ByteBuffer content) {
        checkOpen();
        saveSealed(key, seal(key, content));
    }

    @Override
    public final void saveAll(Map<CheckpointKey, ByteBuffer> contents) {
        checkOpen();
        Map<CheckpointKey, SealedPiece> pieces = LinkedHashMap.newLinkedHashMap(contents.size());
        contents.forEach((key, content) -> pieces.put(key, seal(key, content)));
        if (!pieces.isEmpty()) {
            saveAllSealed(pieces);
        }
    }

    @Override
    public final boolean create(CheckpointKey key, ByteBuffer content) {
        checkOpen();
        return createSealed(key, seal(key, content));
    }

    @Override
    public final Optional<ByteBuffer> load(CheckpointKey key) {
        return Optional.ofNullable(loadAll(List.of(key)).get(key));
    }

    @Override
    public final Map<CheckpointKey, ByteBuffer> loadAll(Collection<CheckpointKey> keys) {
        checkOpen();
        if (keys.isEmpty()) {
            return new LinkedHashMap<>();
        }
        Map<CheckpointKey, ByteBuffer> found =
                loadSealed(keys.stream().distinct().toList());
        Map<CheckpointKey, ByteBuffer> contents = LinkedHashMap.newLinkedHashMap(found.size());
        found.forEach((key, stored) -> contents.put(key, Envelope.open(key, stored)));
        return contents;
    }

    @Override
    public final void delete(Collection<CheckpointKey> keys) {
        checkOpen();
        if (!keys.isEmpty()) {
            remove(keys);
        }
    }

    @Override
    public final List<CheckpointKey> list(String scope) {
        checkOpen();
        return find(CheckpointKey.checkScope(scope)).stream().sorted().toList();
    }

    @Override
    public final List<String> scopes(String prefix) {
        checkOpen();
        return findScopesBelow(prefix).stream()
                .filter(scope -> prefix.isEmpty() || scope.equals(prefix) || scope.startsWith(prefix + '/'))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public final void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        release();
    }

    private void checkOpen() {
        if (closed) {
            throw new CheckpointException(Kind.CLOSED, "the store " + this + " is closed");
        }
    }

    private static SealedPiece seal(CheckpointKey key, ByteBuffer content) {
        if (content.remaining() > CONTENT_BYTES_MAX) {
            throw new CheckpointException(
                    Kind.TOO_LARGE,
                    "the piece " + key + " has " + content.remaining() + " bytes, and the limit is " + CONTENT_BYTES_MAX
                            + "; write it through the catalog, which divides it");
        }
        return Envelope.seal(key, content);
    }
}
