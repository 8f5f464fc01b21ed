package dev.hypha.processes;

/// The death of the child JVM that ran a call. It counts as an exception of the function, also for retries. What the
/// function has done until then stays done. `joinRethrowing(ProcessEndedException.class)` throws it at the caller.
///
/// Its stack is the last one that is known of the function. Its message has the native frame of a crash, and the last
/// output of the child.
public final class ProcessEndedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Why a child has died.
    public enum Reason {
        /// Native code or the JVM has crashed.
        CRASHED,
        /// Its heap was full, or it took more than its `memory`.
        OUT_OF_MEMORY,
        /// Its code has called `System.exit`, or the like.
        EXITED,
        /// It got a signal from outside, such as from the system when that ran out of memory.
        KILLED
    }

    /// Why the child has died.
    private final Reason reason;

    /// For Hypha, and for tests of code that handles it.
    ///
    /// @param reason why the child has died
    /// @param message for people
    public ProcessEndedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /// {@return why the child has died}
    public Reason reason() {
        return reason;
    }
}
