package dev.hypha.durable;

import dev.hypha.Call;

/// Stores calls and signals: [Durable] itself, or its view of the application's transaction ([Durable#in]).
public interface Submitter {
    /// Stores a call, which a worker starts as soon as it can.
    ///
    /// @param <R> the type of the result
    /// @param id as for [#submit(String, Call, Start)]
    /// @param call what to run
    /// @return the stored call
    default <R> Submitted<R> submit(String id, Call<R> call) {
        return submit(id, call, Start.NOW);
    }

    /// Stores a call. Outside a transaction of the application, the call is committed when this returns.
    ///
    /// An id that the store knows returns the first call, with that call's options. So it is always safe to submit
    /// again after an error. The id is free again when the call has been deleted, which happens to a success after
    /// `durable.retention`.
    ///
    /// @param <R> the type of the result
    /// @param id 1 to 256 characters, without control characters, and not beginning with `hypha:`. Operators see it
    /// @param call what to run, with at most 1 MB of arguments
    /// @param start when it may start
    /// @return the stored call
    /// @throws DurableException if the id is known with another function or other arguments, the call has an option
    ///     that cannot be stored, or the store is unavailable
    <R> Submitted<R> submit(String id, Call<R> call, Start start);

    /// Gives a value to a call's [Durable#await], also before the call has reached it. The first value of a name
    /// counts.
    ///
    /// @param id the call
    /// @param name the name that the call awaits
    /// @param value stored as JSON of at most 1 MB
    /// @return whether this is the value that counts; false if there is another one, the time of the `await` is
    ///     over, or the call has succeeded or was cancelled
    /// @throws DurableException if there is no such call, or the store is unavailable
    boolean signal(String id, String name, Object value);

    /// Adds a message for a call's [Durable#receive]. Unlike signals, messages of one topic repeat, and keep their
    /// order.
    ///
    /// @param id the call
    /// @param topic such as `payment`
    /// @param key tells it from the other messages of the topic, such as a payment's number; it makes sending again
    ///     safe
    /// @param value stored as JSON of at most 1 MB
    /// @return false if the key has another value; or if the call has not read it, and has succeeded, was
    ///     cancelled or has closed its inbox
    /// @throws DurableException if there is no such call, or the store is unavailable
    default boolean send(String id, String topic, String key, Object value) {
        throw new UnsupportedOperationException("send");
    }

    /// Sends a message, and starts its workflow at once if none runs.
    ///
    /// @param id as for [#submit(String, Call, Start)]
    /// @param topic as for [#send]
    /// @param key as for [#send]; a key that the last call of the id has read starts nothing
    /// @param value as for [#send]
    /// @param call what to start; one that runs may have other arguments
    /// @return false if the key has another value
    default boolean sendOrStart(String id, String topic, String key, Object value, Call<?> call) {
        return sendOrStart(id, topic, key, value, call, Start.NOW);
    }

    /// Sends a message, and in the same commit submits a call if the id is unknown, or its call has succeeded or was
    /// cancelled. That one then has the id `hypha:ended/NUMBER/ID`. A dead letter keeps the message for its retry.
    ///
    /// @param id as for [#submit(String, Call, Start)]
    /// @param topic as for [#send]
    /// @param key as for [#send]; a key that the last call of the id has read starts nothing
    /// @param value as for [#send]
    /// @param call what to start; one that runs may have other arguments
    /// @param start when it may start
    /// @return false if the key has another value
    /// @throws DurableException if the id belongs to another function, or the store is unavailable
    default boolean sendOrStart(String id, String topic, String key, Object value, Call<?> call, Start start) {
        throw new UnsupportedOperationException("sendOrStart");
    }

    /// Gives a call that has never started another time, also if it was cancelled.
    ///
    /// @param id the call
    /// @param start the time, without a limit. The call keeps its `notAfter`, unless this has one or it was
    ///     cancelled
    /// @return false if it has started, or failed
    /// @throws DurableException if there is no such call, or the store is unavailable
    default boolean reschedule(String id, Start start) {
        throw new UnsupportedOperationException("reschedule");
    }

    /// Cancels a call: see [DurableOperator#cancel].
    ///
    /// @param id the call
    /// @return false if it had already succeeded or been cancelled, or refuses it
    /// @throws DurableException if there is no such call, or the store is unavailable
    default boolean cancel(String id) {
        throw new UnsupportedOperationException("cancel");
    }
}
