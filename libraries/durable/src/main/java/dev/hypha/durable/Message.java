package dev.hypha.durable;

/// A message that a workflow has taken with [Durable#nextMessage]. The workflow may answer it once, on its own thread,
/// also after further steps and waits. [Durable#ask] waits for that answer.
///
/// @param <T> the type of the value
public interface Message<T> {
    /// The [code][DurableException#code] of the exception that a sender gets for a refusal.
    String REFUSED = "HYP-DUR-030";

    /// The code of the exception that a sender gets if the workflow is a dead letter when the time of its
    /// [Durable#ask] is over. The message stays sent, and may be answered after a retry.
    String DEAD_LETTER = "HYP-DUR-039";

    /// The key that the sender gave it.
    ///
    /// @return an empty string if an operator has ended the wait with a signal
    String key();

    /// What was sent.
    ///
    /// @return the value
    T value();

    /// Gives the sender a result.
    ///
    /// @param reply stored as JSON of at most 1 MB
    /// @throws InterruptedException if the workflow is stopped; let it escape
    void reply(Object reply) throws InterruptedException;

    /// Gives the sender a [DurableException] with the code [#REFUSED]. The workflow goes on.
    ///
    /// @param reason the end of that exception's message
    /// @throws InterruptedException if the workflow is stopped; let it escape
    void refuse(String reason) throws InterruptedException;
}
