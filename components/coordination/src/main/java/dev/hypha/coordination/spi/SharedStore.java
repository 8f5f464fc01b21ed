package dev.hypha.coordination.spi;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A server, such as etcd, that keeps the logs of all groups, so that nodes need neither disks nor a majority.
///
/// Each method is one linearizable step, and a change is durable when it returns. Methods block for a limited time.
/// After an [IOException] a change may still take effect; its message is shown to operators, and has no secrets.
/// Thread safe.
public interface SharedStore extends AutoCloseable {
    /// Stores a record if the store has none, and returns the one that it has.
    byte[] found(byte[] proposal) throws IOException;

    /// The log of a group. Connects to nothing yet.
    Log log(String group);

    /// Replaces a small record that any member may write. A store without notes ignores it: a leader that others cannot
    /// reach then stays, and time stops while no member runs.
    default void putNote(String name, byte[] content) throws IOException {}

    /// Reads a record of [#putNote].
    default Optional<Note> note(String name) throws IOException {
        return Optional.empty();
    }

    /// The bytes that the store can hold, as far as it has learned that. It does not block.
    default OptionalLong capacity() {
        return OptionalLong.empty();
    }

    @Override
    void close();

    /// A record of [#putNote].
    ///
    /// @param age at least so much time has passed since it was written, by the store's clock
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    record Note(byte[] content, Duration age) {}

    /// The store refuses an entry for lack of room, but would take a snapshot that replaces earlier ones.
    final class Full extends IOException {
        private static final long serialVersionUID = 1;

        /// Creates it with the message for operators.
        public Full(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /// The log, the snapshot and the leader of one group. A change with a `leader` has no effect, and returns false,
    /// unless that is the current one.
    interface Log {
        /// The current state.
        Head head() throws IOException;

        /// Makes a member the leader for a time, if there is none.
        Optional<Leader> lead(String member, Duration time) throws IOException;

        /// Lets the leader's time begin again.
        boolean renew(Leader leader, Duration time) throws IOException;

        /// Ends a leadership.
        void resign(Leader leader) throws IOException;

        /// Adds an entry, if the last one has the index before it. The first index is 1.
        boolean append(Leader leader, long index, byte[] entry) throws IOException;

        /// Some entries without a gap, beginning with an index; none if that one is not stored.
        List<byte[]> read(long index) throws IOException;

        /// Stores a part of a snapshot, of at most 1 MB.
        boolean putPart(Leader leader, String snapshot, int part, byte[] content) throws IOException;

        /// Reads a part of a snapshot.
        Optional<byte[]> part(String snapshot, int part) throws IOException;

        /// Replaces the manifest, and deletes the parts of other snapshots and the entries before an index.
        boolean commitSnapshot(Leader leader, String snapshot, byte[] manifest, long firstKept) throws IOException;
    }

    /// A leadership.
    ///
    /// @param term positive, and larger than those of all earlier leaders of the group
    record Leader(String member, long term) {}

    /// The state of a log.
    ///
    /// @param last the index of its last entry, or 0
    /// @param manifest that of its snapshot
    record Head(Optional<Leader> leader, long last, Optional<byte[]> manifest) {}

    /// Opens the stores of one kind. Listed in `META-INF/services`.
    interface Provider {
        /// The value of `coordination.algorithm` that selects this store, in lower case.
        String algorithm();

        /// Checks the settings. Connects to nothing yet.
        ///
        /// @throws IllegalArgumentException from [StoreAccess#wrong]
        SharedStore open(StoreAccess access);
    }
}
