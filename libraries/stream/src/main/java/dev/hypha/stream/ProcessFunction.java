package dev.hypha.stream;

import java.time.Instant;
import java.util.Optional;

/// Reacts to the events and timers of one key. Events are passed on as they arrive, in the order of their partition: in
/// a backlog, that may be before an earlier timer has fired. [KeyedStream#inTimeOrder] changes that.
///
/// @param <K> the key
/// @param <T> the events
/// @param <S> the state of a key
/// @param <O> the results
@FunctionalInterface
public interface ProcessFunction<K, T, S, O> {
    /// Called for each event.
    void onEvent(T event, Context<K, S, O> context);

    /// Called when event time has passed a timer. When the input ends, all timers fire, but they can then set no
    /// new ones after the last event.
    default void onTimer(Context<K, S, O> context) {}

    /// The state and timers of the current key. It is only valid during the call.
    interface Context<K, S, O> {
        /// The current key.
        K key();

        /// The time of the event or timer. In a stream without times, it is the clock's.
        Instant time();

        /// The state of the key.
        Optional<S> state();

        /// Sets the state. Changes to a mutable state are only kept after this call.
        void update(S state);

        /// Removes the state, which otherwise stays for ever.
        void clear();

        /// Sets a timer in event time. A key has at most one timer for each millisecond.
        void setTimer(Instant time);

        /// Removes a timer, if it is set.
        void cancelTimer(Instant time);

        /// Passes on a result with the current time. Later changes of its collections do not change what was passed on.
        void emit(O result);
    }
}
