package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Waits;
import java.util.Optional;

/// Blocks a saga instead of failing it when the fault is in a signal or in the deployed code. Neither says anything
/// about the work so far, so that must not be undone. Only the store knows what is a saga: a run may throw before its
/// first operation.
final class SagaGuard {
    /// The data of an exception has only the start of a long message.
    private static final int COMPARED_CHARS = 300;

    private SagaGuard() {}

    /// A signal that a function could not read.
    ///
    /// @param problem what is wrong with it; the function has got an exception whose message has these words
    record BadSignal(Waits.Key key, Waits.Wait stored, String problem) {
        String advice() {
            return problem
                    + ". Send the right value as a signal of that name, also if it came as a message, or deploy code that can read it";
        }

        boolean hasCaused(ThrowableData thrown) {
            return thrown.message().contains(problem.substring(0, Math.min(problem.length(), COMPARED_CHARS)))
                    || thrown.cause().filter(this::hasCaused).isPresent();
        }
    }

    /// Returns what is to be recorded for a run.
    static Runs.Ended check(DurableStore store, Runs.Ended ended) {
        ThrowableData thrown;
        if (ended.report() instanceof Report.Failed(var _, Failure.Threw threw, var step) && step.isEmpty()) {
            thrown = threw.thrown();
        } else if (ended.report() instanceof Report.Retried(var _, Failure.Threw threw, var _)) {
            thrown = threw.thrown();
        } else {
            return ended;
        }
        Run run = ended.run();
        Optional<BadSignal> signal = run.parent().badSignal().filter(it -> it.hasCaused(thrown));
        boolean endsWithError = ended.report() instanceof Report.Failed && isError(thrown);
        if ((signal.isEmpty() && !endsWithError)
                || !run.isRepeatable()
                || run.context().cluster().restartCheck().isPresent() // a test must not wait for other code
                || !store.undoing().isInSaga(run.runId().seq())) {
            return ended;
        }
        signal.ifPresent(it -> allowReplacing(store, it));
        String why = signal.map(BadSignal::advice)
                .orElseGet(() -> "it has thrown " + thrown.headline()
                        + thrown.frames().stream()
                                .findFirst()
                                .map(frame -> " at " + frame)
                                .orElse("") + ". Deploy code that works, or cancel the call to undo its work");
        return new Runs.Ended(
                run, new Report.Blocked(run.runId(), new Failure.Incompatible(Errors.BLOCKED, why, true)));
    }

    private static boolean isError(ThrowableData thrown) {
        return !thrown.type().equals(Suspension.class.getName()) && thrown.isA(Error.class.getName());
    }

    private static void allowReplacing(DurableStore store, BadSignal signal) {
        try {
            var _ = store.waits().mark(signal.key, signal.stored, Waits.State.DOUBTED);
        } catch (DurableException e) {
            if (!Errors.isLocked(e)) { // else the next try of the blocked call marks it
                throw e;
            }
        }
    }
}
