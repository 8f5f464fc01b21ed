package dev.hypha.coordination.internal.state;

/// A command as the log stores it.
public record Entry(Origin origin, Stamp stamp, Command command) {
    public static final RecordCodec<Entry> CODEC = new RecordCodec<>(Entry.class);

    /// Identifies a command, so that a repetition has no second effect.
    ///
    /// @param session a random number of the sending process
    /// @param sequence the number of the command in the session
    /// @param lowest the lowest number whose result the sender still waits for
    public record Origin(long session, long sequence, long lowest) {
        /// For commands that are sent only once, or that may be repeated.
        public static final Origin NONE = new Origin(0, 0, 0);
    }

    /// The time that a leader has given to a command.
    ///
    /// @param term the leader's term
    /// @param millis the sum of the durations that the group's leaders have measured
    public record Stamp(long term, long millis) {}
}
