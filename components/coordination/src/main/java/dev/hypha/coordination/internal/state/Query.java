package dev.hypha.coordination.internal.state;

/// A question about a group's state.
public sealed interface Query {

    /// The space that the query reads.
    default String space() {
        return Spaces.SYSTEM;
    }

    /// Whether the answer may be [Result.NotYet]. Such a query waits at the replica for a change.
    default boolean waits() {
        return this instanceof ChangesAfter || this instanceof Turn || this instanceof DigestOf;
    }

    /// The format that a replica must know to answer the query.
    default int format() {
        return switch (this) {
            case Get _, Range _, ChangesAfter _, Turn _, AllLocks _, DigestOf _ -> 1;
            case OneLock _, Usage _, Lasting _ -> 2;
        };
    }

    record Get(String space, String key) implements Query {}

    record Range(String space, String prefix) implements Query {}

    /// Answered with [Result.Changes], or with [Result.Values] if the changes are no longer known.
    record ChangesAfter(String space, String prefix, long revision) implements Query {}

    /// Answered when the claim no longer waits.
    record Turn(Command.Claim claim) implements Query {
        @Override
        public String space() {
            return Spaces.ofLock(claim.lock());
        }
    }

    record AllLocks() implements Query {}

    record DigestOf(long id) implements Query {}

    record OneLock(String lock) implements Query {
        @Override
        public String space() {
            return Spaces.ofLock(lock);
        }
    }

    /// Answered with [Result.Usages].
    record Usage() implements Query {}

    /// All registers of a space, except those that end with a TTL or a lock.
    record Lasting(String space) implements Query {}
}
