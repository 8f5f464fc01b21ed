package dev.hypha;

import java.io.IOException;

/// A program of [TaskContext#run] has ended with an exit code other than 0. The message has its last output.
public final class ProgramFailedException extends IOException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    /// Creates the exception.
    ///
    /// @param message the command, the exit code and the last output
    /// @param exitCode that of the program
    public ProgramFailedException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /// The exit code of the program.
    ///
    /// @return on Linux, 128 and the number of a signal if that has ended it
    public int exitCode() {
        return exitCode;
    }
}
