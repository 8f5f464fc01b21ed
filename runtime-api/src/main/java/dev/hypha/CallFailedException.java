package dev.hypha;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Thrown by [JoinHandle#join] when a call has no result; carries the [Failure] as data.
///
/// For a function that threw, the stack trace is one stitched story: the caller's frames on top, a line for
/// the hop (node, attempt, task), then the callee's frames as the cause.
///
/// If the call had a retry policy, the message ends with the number of attempts and the reason why there was no
/// further one.
public final class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int NESTED_SHOWN_MAX = 2;
    private static final int NESTED_CHARS_MAX = 2_000;

    private final transient Call<?> call;
    private final transient Failure failure;

    private final boolean givenUp;

    /// An exception for a call and its failure.
    ///
    /// @param call the call that failed
    /// @param failure why it has no result
    public CallFailedException(Call<?> call, Failure failure) {
        Optional<String> whyNotAgain = call.retries().whyNotAgain(failure);
        super(failure.code() + " " + call.title() + ": " + reason(failure) + attempts(call, failure, whyNotAgain));
        this.call = call;
        this.failure = failure;
        this.givenUp = whyNotAgain.isPresent()
                || failure instanceof Failure.Poisoned
                || (failure instanceof Failure.Threw
                        && isRetried(call)
                        && !call.retries().retriesOnlyAfterLoss());
        if (failure instanceof Failure.Threw threw) {
            initCause(new RemoteCause(threw.thrown()));
        } else if (failure instanceof Failure.TimedOut late && !late.stack().isEmpty()) {
            addSuppressed(new RemoteCause(new ThrowableData(
                    "time limit", "the function was here", late.stack(), Optional.empty(), List.of())));
        } else if (failure instanceof Failure.TimedOut late
                && late.lastFailure().orElse(late) instanceof Failure.Threw threw) {
            addSuppressed(new RemoteCause(threw.thrown())); // not the cause, by which retry rules would judge a parent
        }
    }

    /// The failure's message without its code, which some messages begin with.
    private static String reason(Failure failure) {
        if (failure instanceof Failure.Threw threw) {
            List<ThrowableData> nested = Stream.iterate(
                            Optional.of(threw.thrown()),
                            Optional::isPresent,
                            each -> each.flatMap(ThrowableData::cause))
                    .flatMap(Optional::stream)
                    .filter(each -> each.type().equals(CallFailedException.class.getName()))
                    .toList();
            if (nested.size() > NESTED_SHOWN_MAX) { // else each level would repeat the messages of all below it
                return "a call nested in it has failed: "
                        + ThrowableCopy.cut(nested.getLast().message(), NESTED_CHARS_MAX);
            }
        }
        String code = failure.code() + " ";
        String message = failure.message();
        return message.startsWith(code) ? message.substring(code.length()) : message;
    }

    /// Why the call has no result.
    ///
    /// @return the failure
    public Failure failure() {
        return failure;
    }

    /// The call that failed.
    ///
    /// @return the call
    public Call<?> call() {
        return call;
    }

    /// Makes the exception that the function has thrown, if it is of a class.
    ///
    /// It has its message, its fields, and the stack from the function to this caller. Its causes show their texts
    /// and stacks, but do not have their classes. A subclass arrives as the named class, unless that is sealed. If
    /// it cannot be made, `HYP-CALL-020` is logged and added to this exception.
    ///
    /// @param type the class; no other is loaded
    /// @param <E> the class
    /// @return a new exception, or empty after any other failure
    public <E extends Throwable> Optional<E> thrown(Class<E> type) {
        return OwnExceptions.of(this, type);
    }

    /// Throws the [function's exception][#thrown] if it is of a class.
    ///
    /// ```java
    /// throw failed.rethrow(OutOfStock.class).rethrow(UnknownCustomer.class);
    /// ```
    ///
    /// @param type the class
    /// @param <E> the class
    /// @return this exception, after any other failure
    /// @throws E if the function has thrown it
    public <E extends Throwable> CallFailedException rethrow(Class<E> type) throws E {
        Optional<E> own = thrown(type);
        if (own.isPresent()) {
            throw own.get();
        }
        return this;
    }

    /// Whether a function that lets this exception escape should not be retried: another attempt would only
    /// repeat a call that has used up its own retries.
    ///
    /// Failures that a node or the network caused do not count: an attempt at another time or place may succeed.
    /// This does not apply to a call that takes nodes down.
    boolean isGivenUp() {
        return givenUp;
    }

    private static boolean isRetried(Call<?> call) {
        return call.options().retry().attempts() > 1 && call.function().traits().idempotent();
    }

    /// The end of the message, for calls with a retry policy: the number of attempts, and why there was no
    /// further one.
    private static String attempts(Call<?> call, Failure failure, Optional<String> whyNotAgain) {
        int most = call.options().retry().attempts();
        if (most == 1) {
            return "";
        }
        if (failure instanceof Failure.Threw threw) {
            int tried = threw.thrown().attempt();
            Optional<String> why = whyNotAgain.or(
                    () -> isRetried(call) ? Optional.empty() : Optional.of("its function is not idempotent"));
            return " (tried " + (tried <= 1 ? "once" : tried + " times")
                    + why.map(it -> ", not retried because " + it).orElse("") + ")";
        }
        if (whyNotAgain.isPresent()) {
            return " (not retried because " + whyNotAgain.get() + ")";
        }
        boolean mayBeLast = failure instanceof Failure.Lost
                || failure instanceof Failure.Evicted
                || (failure instanceof Failure.TimedOut late
                        && late.exceededTimeLimit()
                        && call.retries().retriesAfterTimeout());
        return mayBeLast && isRetried(call) ? " (tried up to " + most + " times)" : "";
    }
}
