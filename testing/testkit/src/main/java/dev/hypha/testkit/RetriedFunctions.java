package dev.hypha.testkit;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.JoinScope;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.ThrowableData;
import dev.hypha.annotations.DistributedFunction;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/// Functions that fail in every attempt, and functions that call them.
final class RetriedFunctions {
    private RetriedFunctions() {}

    /// An exception whose class the callers do not know.
    static final class BadInvoice extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        BadInvoice() {
            super("no customer");
        }
    }

    /// The way in which a function fails.
    enum Way {
        BAD_INVOICE,
        NO_FILE,
        NO_FILE_AS_CAUSE
    }

    @DistributedFunction(idempotent = true)
    static void fail(String probe, Way way) throws IOException {
        Probe.named(probe).mark("child");
        switch (way) {
            case BAD_INVOICE -> throw new BadInvoice();
            case NO_FILE -> throw new FileNotFoundException("orders-17.csv");
            case NO_FILE_AS_CAUSE ->
                throw new IllegalStateException(
                        "no prices", new UncheckedIOException(new FileNotFoundException("prices.csv")));
        }
    }

    /// Is not idempotent, so it must not be retried, regardless of the caller's policy.
    @DistributedFunction
    static void failOnce(String probe) {
        Probe.named(probe).mark("child");
        throw new BadInvoice();
    }

    /// How a function handles the failure of a call that it has made.
    enum Passing {
        THROWS_IT_ON,
        WRAPS_IT,
        THROWS_IT_FROM_A_SCOPE,
        THROWS_ITS_OWN
    }

    /// Makes a call that fails.
    ///
    /// @param attempts the maximum number of attempts of that call
    @DistributedFunction(idempotent = true)
    static void callFailing(String probe, int attempts, Passing passing) throws InterruptedException {
        Probe.named(probe).mark("parent");
        Call<Void> call = RetriedFunctionsCalls.fail(probe, Way.BAD_INVOICE).retrying(attempts(attempts));
        switch (passing) {
            case THROWS_IT_ON -> join(call);
            case THROWS_IT_FROM_A_SCOPE -> {
                try (JoinScope<Void> scope = TaskContext.current().runtime().scope(1)) {
                    var _ = scope.spawn(call);
                    scope.next().orThrow();
                }
            }
            case WRAPS_IT, THROWS_ITS_OWN -> {
                try {
                    join(call);
                } catch (RuntimeException e) {
                    throw passing == Passing.WRAPS_IT
                            ? new IllegalStateException("no invoice", new RuntimeException(e))
                            : new IllegalStateException("no invoice today"); // a failure of its own may be temporary
                }
            }
        }
    }

    /// Makes a call that is not idempotent, with a retry policy, which has no effect.
    @DistributedFunction(idempotent = true)
    static void callFailingOnce(String probe) throws InterruptedException {
        Probe.named(probe).mark("parent");
        join(RetriedFunctionsCalls.failOnce(probe).retrying(attempts(3)));
    }

    /// Makes a call whose failure is excepted from retries.
    @DistributedFunction(idempotent = true)
    static void callExcepting(String probe) throws InterruptedException {
        Probe.named(probe).mark("parent");
        join(RetriedFunctionsCalls.fail(probe, Way.BAD_INVOICE)
                .retrying(attempts(3).except(BadInvoice.class)));
    }

    /// Makes a call that is not retried, which makes a call that is tried 3 times.
    @DistributedFunction(idempotent = true)
    static void callCalling(String probe) throws InterruptedException {
        Probe.named(probe).mark("grandparent");
        join(RetriedFunctionsCalls.callFailing(probe, 3, Passing.THROWS_IT_ON));
    }

    /// Returns the failure of a call to its own caller, as a value.
    @DistributedFunction
    static ThrowableData tell(String probe) throws InterruptedException {
        try {
            join(RetriedFunctionsCalls.fail(probe, Way.NO_FILE_AS_CAUSE));
        } catch (CallFailedException e) {
            return ThrowableData.of(e);
        }
        throw new AssertionError("it did not fail");
    }

    private static void join(Call<Void> call) throws InterruptedException {
        TaskContext.current().runtime().spawn(call).join();
    }

    /// A policy with a very short pause.
    static RetryPolicy attempts(int attempts) {
        return new RetryPolicy(attempts, Duration.ofMillis(1), Duration.ofMillis(2));
    }
}
