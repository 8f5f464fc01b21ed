package dev.hypha.jobs.internal;

import dev.hypha.Failure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The refusal of a request, or a master that does not answer. Libraries turn it into their own exceptions, and keep
/// it as the cause, so that callers need not read the message.
public final class JobException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The kinds of refusals. Their codes are those of graph jobs, which were the first kind of job; codes never
    /// change.
    public enum Kind {
        /// A stored record cannot be read.
        RECORD("HYP-GRAPH-005"),
        /// No master answers, or it speaks another version.
        MASTER("HYP-GRAPH-007"),
        /// There is no such job, or it cannot do what was requested.
        JOB("HYP-GRAPH-008");

        private final String code;

        Kind(String code) {
            this.code = code;
        }
    }

    /// What the reason of a refusal by the policy begins with.
    private static final String DENIAL = "HYP-AUTH-001 ";

    private final Kind kind;
    private final transient @Nullable Failure failure;

    /// Creates a refusal.
    ///
    /// @param kind the kind of refusal
    /// @param message the reason and the remedy, without the code
    public JobException(Kind kind, String message) {
        this(kind, message, Optional.empty());
    }

    /// Creates a refusal that a failed call may have caused.
    public JobException(Kind kind, String message, Optional<Failure> failure) {
        super(kind.code + " " + message);
        this.kind = kind;
        this.failure = failure.orElse(null);
    }

    /// A refusal by the policy. It has the code of [Kind#JOB] too, which clients of all releases know.
    static JobException denied(String why) {
        return new JobException(Kind.JOB, DENIAL + why);
    }

    /// The refusal by the policy that a function has thrown, if that is why its call has failed.
    public static Optional<JobException> denialIn(Failure failure) {
        return failure instanceof Failure.Threw threw
                ? Optional.of(received(threw.thrown().message())).filter(JobException::isDenial)
                : Optional.empty();
    }

    /// Whether a failure, or its cause, is a refusal by the policy.
    public static boolean isDenial(Throwable failure) {
        return denial(failure).isPresent();
    }

    /// Why the policy refuses, without codes, if that is the reason of a failure or of its cause.
    public static Optional<String> denial(Throwable failure) {
        return (failure instanceof JobException ? failure : failure.getCause()) instanceof JobException it
                        && it.reason().startsWith(DENIAL)
                ? Optional.of(it.reason().substring(DENIAL.length()))
                : Optional.empty();
    }

    /// Restores the refusal of another node, which sends only the message. Its code tells the kind.
    static JobException received(String message) {
        for (Kind kind : Kind.values()) {
            if (message.startsWith(kind.code + " ")) {
                return new JobException(kind, message.substring(kind.code.length() + 1));
            }
        }
        return new JobException(Kind.JOB, message);
    }

    /// The kind of refusal.
    public Kind kind() {
        return kind;
    }

    /// The failure of the call that is the reason, if there is one.
    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /// The message without its code.
    public String reason() {
        return getMessage().substring(kind.code.length() + 1);
    }

    /// The message, which begins with a code.
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
