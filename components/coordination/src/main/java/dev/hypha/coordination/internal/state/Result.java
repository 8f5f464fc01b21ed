package dev.hypha.coordination.internal.state;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.LockInfo;
import java.util.List;
import java.util.Optional;

/// The answer to a [Command] or a [Query].
public sealed interface Result {
    Result DONE = new Done();
    Result NOT_YET = new NotYet();
    Result GONE = new Gone();

    record Done() implements Result {}

    /// The query has no answer yet.
    record NotYet() implements Result {}

    record Written(long revision) implements Result {}

    record Refused(CoordinationException.Kind kind, String why) implements Result {}

    /// The claim holds its lock.
    record Granted(long token) implements Result {}

    /// Another claim holds the lock.
    record Behind(Command.Owner holder) implements Result {}

    /// The claim has expired or was released.
    record Gone() implements Result {}

    record Values(long revision, List<Cell> cells) implements Result {}

    /// All matching changes up to a revision.
    record Changes(long revision, List<Cell> cells) implements Result {}

    record Locks(List<LockInfo> locks) implements Result {}

    record Digested(long index, String digest) implements Result {}

    record Removed(int registers) implements Result {}

    /// The spaces of a group that have registers.
    record Usages(List<Size> spaces) implements Result {}

    record Size(String space, int registers, long bytes) {}

    /// The cluster is not in a state in which it can do this. Nothing was done.
    ///
    /// @param message with its code
    record NotPossible(String message) implements Result {}

    /// A register after a write.
    ///
    /// @param json empty if it was deleted
    record Cell(String key, Optional<String> json, long revision) {}
}
