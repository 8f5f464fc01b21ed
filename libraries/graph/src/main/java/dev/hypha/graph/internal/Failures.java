package dev.hypha.graph.internal;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import java.io.IOException;

/// Creates exceptions from the errors of other components.
public final class Failures {
    private Failures() {}

    /// The exception for a file that cannot be read. Its message explains the reason in words.
    public static GraphException unreadable(Kind kind, String message, IOException cause) {
        GraphException made = new GraphException(kind, message + ": " + FileErrors.reason(cause));
        made.initCause(cause);
        return made;
    }

    /// Recreates the exception from its message.
    public static GraphException of(String message) {
        for (Kind kind : Kind.values()) {
            if (message.startsWith(kind.code() + " ")) {
                return new GraphException(kind, message.substring(kind.code().length() + 1));
            }
        }
        return new GraphException(Kind.FAILED, "the job failed: " + message);
    }
}
