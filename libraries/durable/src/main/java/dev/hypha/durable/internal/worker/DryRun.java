package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.WorkflowCheck.Verdict;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/// One [Run] without a worker. It is stopped at its first wait, and its report is judged instead of recorded.
public final class DryRun {
    private static final String UNDECIDED = "HYP-DUR-045 ";

    private final Alarm alarm = new Alarm();
    private final DurableStore store;
    private final Runs runs;
    private final Run run;
    private final boolean hasSucceeded;
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    public record Finding(Verdict verdict, String message, List<String> warnings) {
        public Finding(Verdict verdict, String message) {
            this(verdict, message, List.of());
        }
    }

    /// @param context that of a store which is thrown away
    /// @param hasSucceeded whether the exported call has, so that it has passed all of its code
    public DryRun(WorkerContext context, Claim claim, FunctionDescriptor<?, ?> function, boolean hasSucceeded) {
        this.hasSucceeded = hasSucceeded;
        this.store = context.open();
        this.runs = new Runs(context, alarm);
        this.run = new Run(runs, 0, claim, new Claimer.Code(function, Optional.empty()), runs.takeFreeSlots());
        runs.warnings().sendReplayWarningsTo(warnings::add);
    }

    public Finding replay(Duration patience) throws InterruptedException {
        Optional<Runs.Ended> ended;
        try {
            runs.fireTimers(store.claims().look(0).now());
            run.start(() -> true);
            ended = awaitEnd(patience);
        } finally {
            run.handBack();
        }
        Finding finding = ended.map(it -> judge(
                        ReplayCheck.atEnd(store, SagaGuard.check(store, it)).report()))
                .orElseGet(() -> undecided("its code has neither ended nor come to a wait within "
                        + Durations.text(patience) + "; move slow work and loops that poll into steps"));
        return new Finding(finding.verdict, finding.message, List.copyOf(warnings));
    }

    private Optional<Runs.Ended> awaitEnd(Duration patience) throws InterruptedException {
        long until = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<Runs.Ended> ended = runs.nextEnded();
            if (ended.isPresent() || System.nanoTime() - until > 0) {
                return ended;
            } else if (Thread.interrupted()) {
                throw new InterruptedException();
            } else if (runs.waiting().get() > 0 && !run.park(OptionalLong.empty())) {
                run.handBack();
            }
            alarm.await(Worker.POLL_NANOS);
        }
    }

    private Finding judge(Report report) {
        return switch (report) {
            case Report.Blocked it -> new Finding(Verdict.BLOCKED, textOf(it.why()));
            case Report.Succeeded _ -> new Finding(Verdict.FITS, "it ends");
            case Report.Continued _ -> new Finding(Verdict.FITS, "it continues as new");
            case Report.Parked it -> stopped("it " + Wake.reasonIn(it.waiting()), isBackInLaterAttempt(it));
            case Report.Failed it -> failed(it.failure());
            case Report.Retried it -> failed(it.failure());
            case Report.HandedBack it ->
                undecided(
                        it.started()
                                ? "it was stopped outside a wait"
                                : "this machine cannot start it; run the check on one that has what its function needs");
        };
    }

    /// A later attempt may have other names than the earlier ones, whose entries it never repeats. It has repeated
    /// its own when it is back in the wait at which the workflow stands.
    private boolean isBackInLaterAttempt(Report.Parked parked) {
        return run.attempt() > 1
                && run.claim()
                        .waiting()
                        .filter(it -> !Wake.read(it).blocked() && Wake.hasSameReason(it, parked.waiting()))
                        .isPresent();
    }

    private Finding stopped(String where, boolean isBack) {
        return owesHistory(isBack)
                ? undecided(where + ", before it has repeated all of its history. The rest cannot be checked; to keep"
                        + " new steps and waits from the past, put them under Durable.patched")
                : new Finding(Verdict.FITS, where);
    }

    /// Whether what follows could still contradict the history. This also warns of dropped steps.
    private boolean owesHistory(boolean isBack) {
        Parent parent = run.parent();
        return (!isBack && parent.history().isInPast())
                || parent.replayCheck().beforeContinuing(store).isPresent();
    }

    private Finding failed(Failure failure) {
        if (!(failure instanceof Failure.Threw threw)) {
            return failure.mayHaveRun()
                    ? undecided("its replay has ended with " + textOf(failure))
                    : new Finding(Verdict.THROWS, textOf(failure));
        } else if (Errors.isForUnknownId(threw.thrown())) {
            return stopped("it turns to a call outside the export", false);
        }
        String thrown = "it throws " + threw.thrown().headline()
                + threw.thrown().frames().stream()
                        .findFirst()
                        .map(frame -> " at " + frame)
                        .orElse("");
        Parent parent = run.parent();
        if (hasSucceeded
                || parent.history().isInPast()
                || run.replay().isBeforeItsWait()
                || (!parent.hasNamedOperations() && run.checkpoint().isEmpty())) {
            return new Finding(Verdict.THROWS, thrown);
        }
        warnings.add("after its history, " + thrown);
        return new Finding(Verdict.FITS, "it repeats its history, and then fails");
    }

    private static Finding undecided(String why) {
        return new Finding(Verdict.UNDECIDED, UNDECIDED + why);
    }

    private static String textOf(Failure failure) {
        return failure.code() + " " + failure.message();
    }
}
