package dev.hypha.coordination;

import dev.hypha.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A lock that is taken.
///
/// @param name its name
/// @param token the holder's token
/// @param holder who holds it
/// @param waiters who waits for it, the next holder first
public record LockInfo(String name, long token, Claimant holder, List<Claimant> waiters) {

    /// A holder or a waiter.
    ///
    /// @param node its node or client
    /// @param task the id of its task, if it asked from inside one
    /// @param age how long it has held the lock, or waited
    /// @param remaining the time until it expires, unless it is renewed
    public record Claimant(NodeId node, Optional<String> task, Duration age, Duration remaining) {}
}
