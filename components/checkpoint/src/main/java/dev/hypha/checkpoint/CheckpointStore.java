package dev.hypha.checkpoint;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Stores pieces of bytes under names, so that they outlive the process that made them.
///
/// A piece is stored completely or not at all. When [#save] returns, the piece is as durable as the store can make it:
/// a file is on the disk, a row is committed. Several pieces are not stored atomically. To store several that belong
/// together, [CheckpointCatalog] stores a last piece that names them, with [#create]. A store returns exactly the bytes
/// that were stored, or throws [CheckpointException.Kind#CORRUPT].
///
/// Methods block, and may be called by many threads and, where the store is shared, many processes. Failures are
/// [CheckpointException]s; after one, all pieces that were stored before still exist. Buffers are read from their
/// position to their limit, and not changed; returned buffers belong to the caller.
public interface CheckpointStore extends AutoCloseable {
    /// The largest piece, in bytes. [CheckpointCatalog#writer] divides larger content.
    int CONTENT_BYTES_MAX = 64 << 20;

    /// Stores a piece, and replaces one with the same name.
    ///
    /// @param key its name
    /// @param content its bytes, at most [#CONTENT_BYTES_MAX]
    void save(CheckpointKey key, ByteBuffer content);

    /// Stores several pieces, each completely or not at all. For many small pieces this is faster than single
    /// calls. If it fails, some of them may have been stored.
    ///
    /// @param contents the bytes by name
    void saveAll(Map<CheckpointKey, ByteBuffer> contents);

    /// Stores a piece if none with this name exists. If several callers try this at the same time, one succeeds.
    ///
    /// @param key its name
    /// @param content its bytes, at most [#CONTENT_BYTES_MAX]
    /// @return false if one existed, which is kept
    boolean create(CheckpointKey key, ByteBuffer content);

    /// Loads a piece.
    ///
    /// @param key its name
    /// @return its bytes, or empty if there is none
    Optional<ByteBuffer> load(CheckpointKey key);

    /// Loads several pieces.
    ///
    /// @param keys their names
    /// @return the bytes of those that exist
    Map<CheckpointKey, ByteBuffer> loadAll(Collection<CheckpointKey> keys);

    /// Deletes pieces. Ignores those that do not exist.
    ///
    /// @param keys their names
    void delete(Collection<CheckpointKey> keys);

    /// The names of all pieces of a scope, not of scopes below it.
    ///
    /// @param scope the scope
    /// @return the names, in order
    List<CheckpointKey> list(String scope);

    /// The scopes that have pieces.
    ///
    /// @param prefix the first segments of the scopes: `graph` finds `graph` and `graph/job-7`, not `graphs`; empty
    ///     for all
    /// @return the scopes, in order
    List<String> scopes(String prefix);

    /// Releases all resources. Stored pieces are kept, except those of a store in memory.
    @Override
    void close();
}
