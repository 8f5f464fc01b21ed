package dev.hypha.coordination;

import java.time.Duration;

/// The right to act under a lock. Any thread may use and close it.
///
/// A process can pause right after [#valid] has returned true, and continue when another one holds the lock. So
/// only a write that checks the [#token] is safe.
public interface Hold extends AutoCloseable {
    /// The name of the lock.
    ///
    /// @return the name
    String lock();

    /// The fencing token, which is larger than that of every earlier holder.
    ///
    /// @return the same number for the whole life of the hold
    long token();

    /// Whether the lock is still held, by this node's clock. It never becomes true again after it was false.
    ///
    /// @return false if the hold is closed, no renewal was confirmed within the TTL, or the runtime closes and
    ///     the hold has no action of [#beforeLoss]
    boolean valid();

    /// Adds an action that runs when the lock is lost, or immediately if it was. Closing does not count as a loss.
    ///
    /// @param action runs on a thread of its own
    void onLost(Runnable action);

    /// Adds an action that tells the holder to stop, a stated time before the next holder may begin. It runs once:
    /// when renewals have failed for so long that only this time is left, when the runtime closes, or when the
    /// function that took the lock is abandoned. The hold then stays valid for that time, and should be closed
    /// within it.
    ///
    /// A pause of this process and [Coordination#forceRelease] can shorten the time.
    ///
    /// @param notice positive, and at most half of the TTL
    /// @param action runs on a thread of its own
    default void beforeLoss(Duration notice, Runnable action) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot give notice");
    }

    /// Renews the lock now, with another TTL that later renewals use too. The token stays. After a failure, this node
    /// counts with the shorter of the two TTLs.
    ///
    /// @param ttl from 500 ms to one day
    /// @throws CoordinationException of the kind `NOT_HELD` if the hold has ended
    default void renew(Duration ttl) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot change its TTL");
    }

    /// The condition that lets a write succeed only while this hold lasts.
    ///
    /// @return for the registers of the lock's space
    default Condition condition() {
        return new Condition.Held(lock(), token());
    }

    /// Releases the lock. This never throws: if the cluster cannot be reached, the node repeats the release in the
    /// background, and at the latest the lock ends with its TTL.
    @Override
    void close();
}
