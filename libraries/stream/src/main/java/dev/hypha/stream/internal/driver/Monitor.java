package dev.hypha.stream.internal.driver;

import dev.hypha.stream.StepProgress;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamProgress.Phase;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Keeps what the driver has seen, logs what is notable, and makes a [StreamProgress] of it. Thread safe; the log is
/// only written by the driver's thread, and without a lock.
final class Monitor {
    /// Rates are measured over one to two of these spans.
    private static final long SPAN_MILLIS = 2000;

    private static final long WARNING_MILLIS = 60_000;
    private static final String REQUEST_ID = "request [\\w-]+";

    private record Recent(Observation oldest, Observation middle, Observation newest) {}

    private final Job job;
    private final Consumer<String> log;
    private final Consumer<String> warnings;
    private final Map<Integer, Long> warnedAt = new HashMap<>();
    private final Map<Integer, String> warned = new HashMap<>();
    private final AtomicLong recoveries = new AtomicLong();
    private volatile @Nullable Recent recent;
    private volatile Phase phase = Phase.STARTING;
    private volatile String obstacle = "";
    private volatile Optional<String> storeTrouble = Optional.empty();
    private volatile long storedAt;
    private boolean isNewExecution;
    private boolean hasWarnedOfClock;
    private Measurements measurements = Measurements.NONE;

    Monitor(Job job, Consumer<String> log, Consumer<String> warnings) {
        this.job = job;
        this.log = log;
        this.warnings = warnings;
    }

    void measure(Measurements receiver) {
        measurements = receiver;
    }

    Phase phase() {
        return phase;
    }

    void enter(Phase next) {
        Recent seen = recent;
        if (next.isEnd() && seen != null) {
            warnedAt.clear();
            warn(seen.newest);
        }
        phase = next;
        measurements.entered(next);
    }

    void waits(String reason) {
        // Each refusal of a bucket has another id.
        if (!reason.replaceAll(REQUEST_ID, "").equals(obstacle.replaceAll(REQUEST_ID, ""))) {
            log.accept("waits, because " + reason);
        }
        obstacle = reason;
    }

    void launched(Resumption.Point point) {
        obstacle = "";
        isNewExecution = true;
        Checkpoint base = point.base();
        log.accept(
                base.number() == 0
                        ? "starts from the beginning"
                        : "continues from checkpoint " + base.number() + " of " + base.scope()
                                + (point.committed() > base.number() ? ", and passes over " + point.committed() : ""));
    }

    void lost(String reason) {
        recoveries.incrementAndGet();
        measurements.lost();
        phase = Phase.RECOVERING;
        storeTrouble = Optional.empty();
        obstacle = "its workers were lost: " + reason;
        log.accept("recovers: " + reason);
    }

    void observe(Execution execution, long now) {
        Recent before = isNewExecution ? null : recent;
        isNewExecution = false;
        storedAt = execution.storedAt();
        Optional<String> trouble = execution
                .storeTrouble()
                .map(why -> "The job waits, because the checkpoint store is not available: " + why + ".");
        if (storeTrouble.isEmpty()) {
            trouble.ifPresent(warnings);
        }
        storeTrouble = trouble;
        Map<Integer, Long> full = new HashMap<>(before == null ? Map.of() : before.newest.fullMillis());
        if (before != null) {
            before.newest
                    .barrier()
                    .outputs()
                    .filter(output -> output.flow() == Report.Flow.FULL)
                    .map(Report.OfOutput::step)
                    .distinct()
                    .forEach(step -> full.merge(step, now - before.newest.now(), Long::sum));
        }
        Observation seen = new Observation(
                now,
                execution.last(),
                execution.clock.time(),
                execution.clock.clockWait(),
                execution.clock.holder(),
                execution.point.base(),
                execution.checkpoints.last(),
                full);
        seen.measure(job.plan(), before == null ? null : before.newest, measurements);
        if (before == null) {
            recent = new Recent(seen, seen, seen);
        } else if (now - before.middle.now() < SPAN_MILLIS) {
            recent = new Recent(before.oldest, before.middle, seen);
        } else {
            recent = new Recent(before.middle, seen, seen);
            warn(seen);
        }
    }

    /// Logs late events, broken input and failing sinks, at most once a minute for each step.
    private void warn(Observation seen) {
        Explainer explainer = new Explainer(job.plan(), seen, seen);
        for (Step step : job.plan().steps()) {
            if (!hasWarnedOfClock && explainer.waitsAfterOldEvents(step)) {
                hasWarnedOfClock = true;
                warnings.accept("the results of the " + step.label() + " wait: "
                        + explainer.heldBy(step).orElseThrow());
            }
            explainer.warning(step).ifPresent(warning -> {
                if (!warning.equals(warned.get(step.index()))
                        && seen.now() - WARNING_MILLIS >= warnedAt.getOrDefault(step.index(), Long.MIN_VALUE)) {
                    warned.put(step.index(), warning);
                    warnedAt.put(step.index(), seen.now());
                    warnings.accept(warning);
                }
            });
        }
    }

    StreamProgress progress(long now) {
        Phase current = phase;
        Recent seen = recent;
        List<String> sentences =
                new ArrayList<>(Explainer.ofPhase(current, obstacle).stream().toList());
        if (seen == null) {
            return new StreamProgress(
                    current, 0, 0, Optional.empty(), 0, Optional.empty(), recoveries.get(), List.of(), sentences);
        }
        Observation newest = seen.newest;
        Observation earlier = current == Phase.RUNNING ? seen.oldest : newest;
        Explainer explainer = new Explainer(job.plan(), earlier, newest);
        storeTrouble.ifPresent(sentences::add);
        if (current == Phase.RUNNING) {
            sentences.addAll(explainer.ofRunning(now));
        }
        job.plan().steps().forEach(step -> explainer.warning(step).ifPresent(sentences::add));
        Checkpoint checkpoint = newest.checkpoint();
        return new StreamProgress(
                current,
                newest.barrier().reports().size(),
                newest.barrier().round().number(),
                instant(newest.eventTime()),
                checkpoint.number(),
                checkpoint.number() == 0 ? Optional.empty() : instant(storedAt),
                recoveries.get(),
                job.plan().steps().stream()
                        .map(step -> progress(
                                step,
                                earlier,
                                newest,
                                current == Phase.RUNNING ? explainer.heldBy(step) : Optional.empty()))
                        .toList(),
                sentences);
    }

    private static StepProgress progress(Step step, Observation earlier, Observation newest, Optional<String> heldBy) {
        ToLongFunction<Checkpoint.Totals> in =
                totals -> step.work() instanceof Step.Read ? totals.out() + totals.aside() : totals.in();
        Checkpoint.Totals totals = newest.totals(step);
        long waiting = newest.barrier()
                .outputs()
                .filter(output -> output.step() == step.index())
                .mapToLong(Report.OfOutput::waiting)
                .sum();
        return new StepProgress(
                step.index(),
                step.kind(),
                step.name(),
                step.inputs(),
                in.applyAsLong(totals),
                step.work() instanceof Step.Write ? Math.max(0, totals.in() - waiting - totals.aside()) : totals.out(),
                totals.aside(),
                newest.perSecond(in.applyAsLong(totals) - in.applyAsLong(earlier.totals(step)), earlier),
                newest.load(step, earlier),
                instant(newest.nextDue(step)),
                heldBy);
    }

    private static Optional<Instant> instant(long millis) {
        return millis == Long.MIN_VALUE || millis == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(millis));
    }
}
