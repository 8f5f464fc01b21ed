package dev.hypha.durable;

import java.util.Locale;
import java.util.Objects;

/// Something that [Durable#awaitFirst] waits for.
///
/// @param kind what happens
/// @param name the name of the signal or of the step, or the topic of the message
public record Event(Kind kind, String name) {
    /// What can happen.
    public enum Kind {
        /// A signal has a value.
        SIGNAL,
        /// A topic has a message that was not received yet.
        MESSAGE,
        /// A step has ended, in any way.
        STEP
    }

    /// Refuses nulls.
    public Event {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(name, "name");
    }

    /// The arrival of a signal.
    ///
    /// @param name that of the signal
    /// @return the event
    public static Event signal(String name) {
        return new Event(Kind.SIGNAL, name);
    }

    /// The arrival of a message.
    ///
    /// @param topic that of the message
    /// @return the event
    public static Event message(String topic) {
        return new Event(Kind.MESSAGE, topic);
    }

    /// The end of a step.
    ///
    /// @param name that of a step which this run has submitted
    /// @return the event
    public static Event step(String name) {
        return new Event(Kind.STEP, name);
    }

    /// Such as `signal 'approved'`.
    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " '" + name + "'";
    }
}
