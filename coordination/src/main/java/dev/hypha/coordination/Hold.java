package dev.hypha.coordination;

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
    /// @return false if the hold is closed, or no renewal was confirmed within the TTL
    boolean valid();

    /// Adds an action that runs when the lock is lost, or immediately if it was. Closing does not count as a loss.
    ///
    /// @param action runs on a thread of its own
    void onLost(Runnable action);

    /// The condition that lets a write succeed only while this hold lasts.
    ///
    /// @return for the registers of the lock's space
    default Condition condition() {
        return new Condition.Held(lock(), token());
    }

    /// Releases the lock. This never throws: if the cluster cannot be reached, the lock ends with its TTL.
    @Override
    void close();
}
