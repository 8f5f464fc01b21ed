package dev.hypha.console.internal.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskId;
import dev.hypha.console.internal.http.ApiJson;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.User;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A task that a user has submitted at this console, which is its caller. Thread-safe.
final class Submission {
    static final int RESULT_CHARS_MAX = 1 << 20;

    private final TaskId id;
    private final String function;
    private final Optional<String> name;
    private final Identity owner;
    private final CountDownLatch ended = new CountDownLatch(1);

    /// Emptied at the end, because it holds the arguments and the result.
    private volatile Optional<JoinHandle<?>> handle;

    private volatile Optional<End> end = Optional.empty();

    /// @param failure why there is no result
    /// @param result JSON
    record End(OutcomeKind outcome, Optional<String> failure, Optional<String> result) {
        static End of(FunctionDescriptor<?, ?> function, Outcome<?> outcome) {
            if (outcome instanceof Outcome.Failed<?>(var _, Failure failure)) {
                return new End(
                        OutcomeKind.of(failure),
                        Optional.of(failure.code() + " " + failure.message()),
                        Optional.empty());
            }
            try {
                String json = Values.result(function, outcome.orThrow());
                return json.length() > RESULT_CHARS_MAX
                        ? withoutResult(
                                "has " + json.length() + " characters as JSON, and the limit is " + RESULT_CHARS_MAX)
                        : new End(OutcomeKind.SUCCEEDED, Optional.empty(), Optional.of(json));
            } catch (JsonProcessingException e) {
                return withoutResult("cannot be written as JSON (" + ApiJson.describe(e) + ")");
            }
        }

        private static End withoutResult(String why) {
            return new End(
                    OutcomeKind.SUCCEEDED,
                    Optional.of("HYP-API-006 the result " + why + "; let the function store it and return its place"),
                    Optional.empty());
        }

        int chars() {
            return result.or(() -> failure).orElse("").length();
        }
    }

    Submission(JoinHandle<?> handle, Identity owner) {
        this.id = handle.id();
        this.function = handle.call().function().name();
        this.name = handle.call().name();
        this.owner = owner;
        this.handle = Optional.of(handle);
    }

    TaskId id() {
        return id;
    }

    String function() {
        return function;
    }

    Optional<String> name() {
        return name;
    }

    boolean belongsTo(User user) {
        return owner.equals(user.identity());
    }

    Optional<End> end() {
        return end;
    }

    void ended(End how) {
        end = Optional.of(how);
        handle = Optional.empty();
        ended.countDown();
    }

    void await(Duration patience) throws InterruptedException {
        boolean unusedHasEnded = ended.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    Identity owner() {
        return owner;
    }

    /// Asks the task to stop, or refuses if it has ended.
    void cancel() {
        handle.orElseThrow(() -> ApiException.Kind.CONFLICT.because("the task " + id + " has ended already"))
                .cancel();
    }

    void cancelUnlessEnded() {
        handle.ifPresent(JoinHandle::cancel);
    }
}
