package dev.hypha.stream;

import dev.hypha.DistributedRuntime;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// Does slow work for the events of one key, such as a graph job or a request to a service, while the stream reads on
/// and stores checkpoints.
///
/// The events of a key are handled one after the other, as they arrive. Up to 16 keys of each worker are handled at
/// once, on threads that are interrupted when the worker stops. An event stays in the checkpoints until its call has
/// returned. So a call may be repeated after a loss, but its changes of the state and its results count once.
///
/// @param <K> the key
/// @param <T> the events
/// @param <S> the state of a key
/// @param <O> the results
@FunctionalInterface
public interface BackgroundFunction<K, T, S, O> {
    /// Called for each event.
    ///
    /// @throws IOException to make the job recover and call again; any other exception ends the job
    void onEvent(T event, Context<K, S, O> context) throws IOException, InterruptedException;

    /// The state of the current key. It is only valid during the call.
    interface Context<K, S, O> {
        /// The current key.
        K key();

        /// The time of the event. In a stream without times, it is the clock's when the event arrived.
        Instant time();

        /// The state of the key.
        Optional<S> state();

        /// Sets the state. Changes to a mutable state are only kept after this call.
        void update(S state);

        /// Removes the state, which otherwise stays for ever.
        void clear();

        /// Passes on a result with the time of the event, after the call has returned.
        void emit(O result);

        /// The worker's node, if the job runs on a cluster or was given one by [StreamJob#runtime].
        Optional<DistributedRuntime> runtime();
    }
}
