package dev.hypha.coordination;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The values of one space, by key. Values are stored as JSON; fields that the reader's type lacks are ignored.
///
/// A value comes back equal, or the first write of its type logs a warning. One without a form in JSON fails with
/// `BAD_VALUE`. Jackson's annotations are followed, also if they leave something out.
///
/// A write takes effect at most once, however often the runtime has to send it.
///
/// @param <V> the type of the values
public interface Registers<V> {

    /// Reads a register. The result reflects all writes that completed before this call.
    ///
    /// @param key 1 to 1,024 characters
    /// @return empty if there is no such register
    default Optional<Versioned<V>> get(String key) throws InterruptedException {
        return get(key, Reads.LINEARIZABLE);
    }

    /// Reads a register.
    ///
    /// @param key the key
    /// @param reads how the leader makes sure that it still leads
    /// @return empty if there is no such register
    Optional<Versioned<V>> get(String key, Reads reads) throws InterruptedException;

    /// Reads several registers at one moment.
    ///
    /// @param prefix the beginning of their keys; empty for all
    /// @return the values, and the revision after which a watch continues
    Change.Reset<V> list(String prefix) throws InterruptedException;

    /// Writes a register unconditionally.
    ///
    /// @param key the key
    /// @param value at most 256 KB as JSON
    /// @return the value with its revision
    default Versioned<V> put(String key, V value) throws InterruptedException {
        return put(key, value, Condition.always());
    }

    /// Writes a register if a condition holds.
    ///
    /// @param key the key
    /// @param value at most 256 KB as JSON
    /// @param condition checked in the same step as the write
    /// @return the value with its revision
    /// @throws CoordinationException of the kind `CONFLICT` or `NOT_HELD` if the condition does not hold
    Versioned<V> put(String key, V value, Condition condition) throws InterruptedException;

    /// Writes a register that is deleted after a time. The next write of the key replaces the time, or removes it.
    ///
    /// @param key the key
    /// @param value at most 256 KB as JSON
    /// @param ttl from 500 ms to 365 days; the time in which all members are stopped does not count
    /// @param condition checked in the same step as the write
    /// @return the value with its revision
    default Versioned<V> putFor(String key, V value, Duration ttl, Condition condition) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot end registers");
    }

    /// Writes a register that is deleted in the step in which a lock is released or expires, unless the key was
    /// written again.
    ///
    /// @param key the key
    /// @param value at most 256 KB as JSON
    /// @param owner the hold of a lock of this space
    /// @param condition checked in the same step as the write
    /// @return the value with its revision
    /// @throws CoordinationException of the kind `NOT_HELD` if the hold has ended
    default Versioned<V> putWhile(String key, V value, Hold owner, Condition condition) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot end registers");
    }

    /// Changes a register by compare-and-set, and starts over while other writers come first. Stored fields that the
    /// type lacks are kept; if that is not possible, the call fails with `BAD_VALUE`.
    ///
    /// @param key the key
    /// @param change computes the new value from the current one; may be called several times
    /// @return the new value with its revision
    /// @throws CoordinationException of the kind `CONFLICT` if others came first for the whole timeout
    Versioned<V> update(String key, Function<Optional<V>, V> change) throws InterruptedException;

    /// Deletes a register if a condition holds. A missing register is not an error.
    ///
    /// @param key the key
    /// @param condition checked in the same step
    void delete(String key, Condition condition) throws InterruptedException;

    /// Deletes all registers with a prefix in one step, whatever their types.
    ///
    /// @param prefix the beginning of their keys; empty for all
    /// @return how many there were
    default int deleteAll(String prefix) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot delete by prefix");
    }

    /// Describes a write for [Coordination#commit].
    ///
    /// @param key the key
    /// @param value the new value
    /// @param condition what must hold
    /// @return the write, which has not been made
    Write putting(String key, V value, Condition condition);

    /// Describes a deletion for [Coordination#commit].
    ///
    /// @param key the key
    /// @param condition what must hold
    /// @return the write, which has not been made
    Write deleting(String key, Condition condition);

    /// Reports changes in order and without gaps, also across changes of the leader. If the cluster no longer has
    /// the changes that a slow listener needs, the listener gets a [Change.Reset] instead. A register of another
    /// type is logged and left out.
    ///
    /// @param prefix the beginning of the keys; empty for all
    /// @param after the last revision that the listener knows; 0 to begin with a reset
    /// @param listener called on a thread of its own; its exceptions are logged
    /// @return ends the watch when it is closed
    Subscription watch(String prefix, long after, Consumer<Change<V>> listener);

    /// Reports changes like [#watch(String, long, Consumer)], and also the registers of another type.
    ///
    /// @param prefix the beginning of the keys; empty for all
    /// @param after the last revision that the listener knows; 0 to begin with a reset
    /// @param listener called on a thread of its own
    /// @param unreadable called on the same thread in place of a [Change.Put], and after a reset for each register
    ///     that it leaves out
    /// @return ends the watch when it is closed
    default Subscription watch(
            String prefix, long after, Consumer<Change<V>> listener, Consumer<UnreadableValue> unreadable) {
        return watch(prefix, after, listener);
    }
}
