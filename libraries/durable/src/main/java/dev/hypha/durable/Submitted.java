package dev.hypha.durable;

import dev.hypha.CallFailedException;
import dev.hypha.Outcome;
import java.time.Duration;
import java.util.Optional;

/// A stored call. Dropping this object changes nothing: [Durable#find] returns another one. Thread safe.
///
/// A function that waits here lends out its slot. The waiting methods outlast an outage of the store. All methods
/// throw [DurableException] if the call has been deleted, or if its transaction has not committed.
///
/// @param <R> the type of the result
public interface Submitted<R> {
    /// The id of the call.
    ///
    /// @return the id under which it is stored
    String id();

    /// Waits for the call to end. Interruption abandons the wait, not the call.
    ///
    /// @return the result
    /// @throws CallFailedException carrying the [dev.hypha.Failure] as data
    /// @throws InterruptedException if interrupted while waiting
    default R join() throws InterruptedException {
        return outcome().orThrow();
    }

    /// Waits like [#join], and throws the [function's own exception][CallFailedException#thrown] if it is of a class.
    ///
    /// @param type the class
    /// @param <E> the class
    /// @return the result
    /// @throws E if the function has thrown it
    /// @throws CallFailedException after any other failure
    /// @throws InterruptedException if interrupted while waiting
    default <E extends Throwable> R joinRethrowing(Class<E> type) throws E, InterruptedException {
        try {
            return join();
        } catch (CallFailedException e) {
            throw e.rethrow(type);
        }
    }

    /// Waits for the call to end, and returns its outcome as data.
    ///
    /// @return the outcome; a failure is replaced by a new outcome after [#retry]
    /// @throws InterruptedException if interrupted while waiting
    Outcome<R> outcome() throws InterruptedException;

    /// Waits for the call to end, no longer than `timeout`.
    ///
    /// @param timeout how long to wait at most; zero or less only looks
    /// @return the outcome, or empty if the call has not ended
    /// @throws InterruptedException if interrupted while waiting
    Optional<Outcome<R>> outcome(Duration timeout) throws InterruptedException;

    /// Reads the state of the call, and why it waits.
    ///
    /// @return a snapshot
    CallStatus status();

    /// Cancels the call: see [DurableOperator#cancel].
    ///
    /// @return false if it had already succeeded or been cancelled
    boolean cancel();

    /// Runs a failed or cancelled call again: see [DurableOperator#retry].
    void retry();
}
