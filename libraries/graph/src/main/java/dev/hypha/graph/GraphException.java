package dev.hypha.graph;

import dev.hypha.graph.internal.FileErrors;
import java.io.IOException;

/// Thrown when a graph job cannot be described, loaded or finished.
///
/// The message starts with the code of its [Kind].
public final class GraphException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The kind of an error.
    public enum Kind {
        /// The graph cannot be read, or does not match its format.
        SOURCE("HYP-GRAPH-001"),

        /// The job's description is invalid.
        SPECIFICATION("HYP-GRAPH-002"),

        /// The job failed and could not be recovered.
        FAILED("HYP-GRAPH-003"),

        /// The job was cancelled.
        CANCELLED("HYP-GRAPH-004"),

        /// A checkpoint does not match the job.
        CHECKPOINT("HYP-GRAPH-005"),

        /// The results cannot be written.
        SINK("HYP-GRAPH-006"),

        /// No master answers, or its answer has a version that this release does not understand.
        MASTER("HYP-GRAPH-007"),

        /// There is no such job, or its state does not allow the request.
        JOB("HYP-GRAPH-008"),

        /// The current master keeps its records elsewhere.
        OTHER_MASTER("HYP-GRAPH-009");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The stable code.
        ///
        /// @return such as `HYP-GRAPH-001`
        public String code() {
            return code;
        }
    }

    private final Kind kind;

    /// An exception with its kind.
    ///
    /// @param kind what went wrong
    /// @param message the offending value, and what to do
    public GraphException(Kind kind, String message) {
        super(kind.code() + " " + message);
        this.kind = kind;
    }

    /// An exception with its kind and cause.
    ///
    /// @param kind what went wrong
    /// @param message the offending value, and what to do
    /// @param cause the underlying error
    public GraphException(Kind kind, String message, Throwable cause) {
        super(kind.code() + " " + message + ": " + why(cause), cause);
        this.kind = kind;
    }

    private static String why(Throwable cause) {
        if (cause instanceof IOException file) {
            return FileErrors.reason(file);
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /// The kind of this error.
    ///
    /// @return the kind
    public Kind kind() {
        return kind;
    }
}
