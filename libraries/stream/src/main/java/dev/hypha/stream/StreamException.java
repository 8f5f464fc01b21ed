package dev.hypha.stream;

import java.util.stream.Stream;

/// A stream job is refused, or has failed. The message begins with the code of its [Kind].
public final class StreamException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// What has happened.
    public enum Kind {
        /// The program or the job file has mistakes.
        PROGRAM("HYP-STREAM-001"),
        /// A source or sink cannot keep the requested delivery.
        DELIVERY("HYP-STREAM-002"),
        /// The stored state does not fit the program.
        STATE("HYP-STREAM-003"),
        /// The checkpoint from which the job must continue is damaged or missing.
        CHECKPOINT("HYP-STREAM-004"),
        /// An input has data that is not an event, or is late, and the program does not set it aside.
        INPUT("HYP-STREAM-005"),
        /// A step has thrown, or the job has lost its workers too often.
        FAILED("HYP-STREAM-006"),
        /// The cluster has not carried out a request.
        REQUEST("HYP-STREAM-007");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The code, which never changes.
        public String code() {
            return code;
        }
    }

    private final Kind kind;

    /// Creates an exception from a message without a code.
    public StreamException(Kind kind, String message) {
        super(kind.code + " " + message);
        this.kind = kind;
    }

    /// Creates an exception from a message without a code, and its cause.
    public StreamException(Kind kind, String message, Throwable cause) {
        super(kind.code + " " + message, cause);
        this.kind = kind;
    }

    /// Restores an exception from its message.
    ///
    /// @param otherwise the kind if the message has none of these codes
    public static StreamException of(String message, Kind otherwise) {
        return Stream.of(Kind.values())
                .filter(kind -> message.startsWith(kind.code + " "))
                .findAny()
                .map(kind -> new StreamException(kind, message.substring(kind.code.length() + 1)))
                .orElseGet(() -> new StreamException(otherwise, message));
    }

    /// What has happened.
    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
