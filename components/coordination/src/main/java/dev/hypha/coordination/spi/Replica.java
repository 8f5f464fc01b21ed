package dev.hypha.coordination.spi;

/// The state machine of a group on one member. The same commands lead to the same state on all members.
///
/// The engine calls [#apply], [#snapshot], [#restore] and [#reset] one after the other.
///
/// @param <C> the type of commands
/// @param <R> the type of their results
public interface Replica<C, R> {
    /// The largest size of an encoded command.
    int COMMAND_BYTES_MAX = 288 * 1024;

    /// Applies a committed command.
    ///
    /// @param index its position in the log; the commands of a batch share it
    /// @param command the command
    /// @param ageNanos for how long this member has had the command at least; 0 is always safe. It does not
    ///     affect the state, but lets a new leader count the time of the election against the TTL of locks
    /// @return its result
    R apply(long index, C command, long ageNanos);

    /// Converts a command for the log. May be called by any thread.
    ///
    /// @param command the command
    /// @return its bytes
    byte[] encode(C command);

    /// Reads a command of the log. May be called by any thread.
    ///
    /// @param bytes from [#encode]
    /// @return the command
    C decode(byte[] bytes);

    /// Writes the whole state.
    ///
    /// @return the same bytes on all members
    byte[] snapshot();

    /// Replaces the whole state.
    ///
    /// @param snapshot from [#snapshot]
    void restore(byte[] snapshot);

    /// Returns to the state before the first command.
    void reset();
}
