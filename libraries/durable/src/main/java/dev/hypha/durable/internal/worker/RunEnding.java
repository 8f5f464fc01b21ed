package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Results;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.spi.FunctionDescriptor;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Decides what the outcome of a function means for its call.
///
/// @param handedBack whether the worker has stopped the run, so that another one can take its place
/// @param drained whether the node's drain may have stopped it
record RunEnding(Run run, boolean handedBack, boolean drained) {
    /// The report of a run whose call could not be decoded.
    static Report ofUndecoded(Run run, Throwable thrown) {
        if (thrown instanceof DurableException e && e.code().equals(Errors.UNREADABLE)) {
            return new Report.Blocked(run.runId(), StoredFailure.of(e, false));
        }
        Failure failure = thrown instanceof DurableException e
                ? StoredFailure.of(e, false)
                : new Failure.Threw(ThrowableData.of(thrown), run.context().node());
        return new Report.Failed(run.runId(), failure, OptionalLong.empty());
    }

    Report reportOf(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> success -> reportOfResult(success.value());
            case Outcome.Failed<?> failed -> reportOf(toStore(failed.failure()));
        };
    }

    private Failure toStore(Failure failure) {
        Optional<Boolean> storesFields = run.context().storesExceptionFields();
        if (failure instanceof Failure.Threw threw && storesFields.isEmpty()) {
            run.warnings().checkFields(threw.thrown());
        }
        return storesFields.orElse(true) ? failure : StoredFailure.withoutFields(failure);
    }

    private Report reportOfResult(@Nullable Object result) {
        if (handedBack && run.isRepeatable()) {
            return new Report.HandedBack(run.runId(), true); // it may have caught the interrupt, and returned early
        } else if (run.replay().onlyAwaitsCancel()) {
            return reportOf(new Failure.Cancelled(true, false));
        }
        FunctionDescriptor<?, ?> function = run.call().function();
        try {
            return new Report.Succeeded(
                    run.runId(),
                    Results.write(function, result, run.context().host().valuesOf(function)));
        } catch (DurableException e) {
            return new Report.Failed(run.runId(), StoredFailure.of(e, true), OptionalLong.empty());
        }
    }

    Report reportOf(Failure failure) {
        RunId id = run.runId();
        return switch (failure) {
            case Failure.NotStarted _, Failure.Rejected _, Failure.Fenced _, Failure.Moved _ ->
                run.handedBack(failure.mayHaveRun());
            case Failure.Cancelled _ when handedBack || drained -> run.handedBack(failure.mayHaveRun());
            case Failure.Evicted _ when run.isRepeatable() -> new Report.HandedBack(id, true);
            case Failure.Threw _ when handedBack && run.isRepeatable() -> new Report.HandedBack(id, true);
            case Failure.Threw threw
            when run.context().host().isRetried(run.call(), threw, run.attempt()) -> retry(threw);
            case Failure.Threw threw ->
                new Report.Failed(id, threw, run.parent().steps().causeOf(threw.thrown()));
            case Failure.TimedOut _ when run.call().retries().retriesAfterTimeout() && mayRepeat() -> retry(failure);
            default -> new Report.Failed(id, failure, OptionalLong.empty());
        };
    }

    /// The report of a run that its [ProgressWatch] stops.
    Report reportOfSilence(Failure failure) {
        return mayRepeat() ? retry(failure) : new Report.Failed(run.runId(), failure, OptionalLong.empty());
    }

    /// Whether an attempt that was cut off may be followed by another.
    private boolean mayRepeat() {
        return run.isRepeatable()
                && run.attempt() < run.call().retries().policy().attempts();
    }

    private Report retry(Failure failure) {
        try {
            return new Report.Retried(
                    run.runId(),
                    failure,
                    Millis.of(run.call().retries().policy().pauseBefore(run.attempt() + 1)));
        } catch (ArithmeticException e) {
            return new Report.Retried(run.runId(), failure, Millis.MAX);
        }
    }
}
