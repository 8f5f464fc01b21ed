package dev.hypha.stream.internal.driver;

import dev.hypha.stream.StreamProgress.Phase;
import dev.hypha.stream.internal.operator.KeySample;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.spi.Source;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Says in sentences why a window has not closed, and what limits the speed of a job.
record Explainer(Plan plan, Observation earlier, Observation seen) {
    private static final long STUCK_MILLIS = 5000;
    private static final long AHEAD_MILLIS = 600_000;

    /// A sink limits the job if it has stopped the reading for this share of the time.
    private static final double NOTABLE_LOAD = 0.1;

    static Optional<String> ofPhase(Phase phase, String obstacle) {
        return switch (phase) {
            case RUNNING, FAILED -> Optional.empty();
            case STARTING, RECOVERING ->
                Optional.of(
                        obstacle.isEmpty()
                                ? "The workers are starting, and loading their state."
                                : "The job waits, because " + obstacle + ".");
            case SETTLING ->
                Optional.of("The job has stopped reading. It stores its state and publishes its remaining results.");
            case PAUSED -> Optional.of("The job is paused: it reads nothing and closes no window until it is resumed.");
            case STOPPED -> Optional.of("The job was stopped. Its open windows close after it is resumed.");
            case DONE -> Optional.of("All inputs have ended, and all windows have closed.");
        };
    }

    List<String> ofRunning(long now) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                now - seen.now() > STUCK_MILLIS
                        ? "A round has been running for " + span(now - seen.now())
                                + ": a step blocks, or a node does not answer; 'hypha task ls' shows the workers."
                        : speed());
        for (Step step : plan.steps()) {
            heldBy(step)
                    .ifPresent(reason -> sentences.add("The next result of '" + step.name() + "' is due at event time "
                            + Instant.ofEpochMilli(seen.nextDue(step)) + ", but " + reason + "."));
        }
        for (int index = 0; index < plan.inputs().size(); index++) {
            InputRules input = plan.inputs().get(index);
            List<String> silent = seen.barrier().input(index).leftOut();
            if (input.isTimed() && input.silence() > 0 && !silent.isEmpty()) {
                sentences.add("Windows no longer wait for " + String.join(", ", silent) + " of the "
                        + input.step().label() + ", after " + span(input.silence()) + " without events.");
            } else if (!input.isTimed() && !silent.isEmpty()) {
                sentences.add("The " + input.step().label() + " has had no events from " + String.join(", ", silent)
                        + " for " + span(input.silence()) + ".");
            }
        }
        if (seen.eventTime() != Long.MAX_VALUE && seen.eventTime() > now + AHEAD_MILLIS) {
            sentences.add(
                    "Event time is " + span(seen.eventTime() - now)
                            + " ahead of the clock. If an event had a wrong time, filter such events, and resume the job with --reset-event-time.");
        }
        return sentences;
    }

    private String speed() {
        Optional<Step> sink = slowSink();
        if (sink.isPresent()) {
            return "The sink of the " + sink.get().label() + " limits the job: "
                    + outputs(sink.get()).mapToLong(Report.OfOutput::waiting).sum()
                    + " results wait for it, so reading pauses.";
        }
        for (int index = 0; index < plan.inputs().size(); index++) {
            Report.OfInput input = seen.barrier().input(index);
            if (input.supply() == Source.Supply.UNAVAILABLE) {
                return "The " + plan.inputs().get(index).step().label() + " cannot be read now"
                        + input.slowest()
                                .filter(partition -> partition.supply() == input.supply())
                                .map(partition -> ": " + partition.name())
                                .orElse("")
                        + ".";
            }
        }
        Optional<Step> slow = plan.steps().stream()
                .filter(step -> step.isInBackground() && seen.nextDue(step) != Long.MAX_VALUE)
                .findFirst();
        if (slow.isPresent() && !seen.barrier().hasRead() && seen.eventTime() != Long.MAX_VALUE) {
            return "Many events wait for the function of '" + slow.get().name() + "', so reading pauses.";
        }
        if (!seen.barrier().hasBacklog()) {
            return "The job keeps up with its input, and waits for more events.";
        }
        Step busiest = plan.steps().stream()
                .max(Comparator.comparingDouble(step -> seen.load(step, earlier)))
                .orElseThrow();
        return "The job is behind its input: "
                + (busiest.work() instanceof Step.Read
                        ? "reading the "
                        : busiest.name().isEmpty() ? "" : "the ") + busiest.label() + " takes "
                + percent(seen.load(busiest, earlier)) + " of the busiest worker's time"
                + hotKey(busiest).orElseGet(this::remedy) + ".";
    }

    private Optional<Step> slowSink() {
        return plan.steps().stream()
                .filter(step -> outputs(step).anyMatch(output -> output.flow() != Report.Flow.OPEN)
                        || seen.perSecond(
                                        seen.fullMillis().getOrDefault(step.index(), 0L)
                                                - earlier.fullMillis().getOrDefault(step.index(), 0L),
                                        earlier)
                                > 1000 * NOTABLE_LOAD)
                .findFirst();
    }

    private Optional<String> hotKey(Step step) {
        List<Report.OfStep> active = seen.barrier()
                .step(step.index())
                .filter(report -> report.totals().in() > 0)
                .toList();
        return active.stream()
                .flatMap(report -> report.majority().stream())
                .collect(Collectors.toMap(
                        KeySample.Majority::key, majority -> majority.share() / active.size(), Double::sum))
                .entrySet()
                .stream()
                .filter(key -> key.getValue() > 0.5)
                .findAny()
                .map(key -> ", and about " + percent(key.getValue()) + " of its events have the key '" + key.getKey()
                        + "', which one worker owns");
    }

    private String remedy() {
        List<Report> reports = seen.barrier().reports();
        long behind = reports.stream()
                .filter(report -> report.inputs().stream().anyMatch(input -> input.supply() == Source.Supply.MORE))
                .count();
        return behind == reports.size()
                ? "; more workers can help, if the input has partitions for them"
                : "; the backlog is on " + behind + " of " + reports.size()
                        + " workers, so divide the input into more partitions";
    }

    /// Why the next window or timer of a step has not fired.
    Optional<String> heldBy(Step step) {
        long due = seen.nextDue(step);
        if (due == Long.MAX_VALUE) {
            return Optional.empty();
        } else if (seen.barrier().flow() != Report.Flow.OPEN) {
            return slowSink().map(sink -> "the job waits for the sink of the " + sink.label());
        } else if (step.isInBackground()) {
            return Optional.of("its function is still working in the background");
        } else if (due <= seen.eventTime()) {
            return Optional.of("its results are still being computed");
        } else if (seen.holder().isPresent()) {
            return seen.holder().map(holder -> holder(holder, due));
        } else if (waitsAfterOldEvents(step)) {
            boolean waitsForUploads = EventClock.uploadMillis(plan) > 0;
            return Optional.of("all inputs are silent, and "
                    + (waitsForUploads
                            ? "the next upload may have events of this time"
                            : "their last events were old, so more may follow")
                    + "; the clock waits for another " + span(seen.clockWait())
                    + ", unless the program calls withClock"
                    + (waitsForUploads ? ", or leftOutAfter with twice the time between uploads" : ""));
        }
        return Optional.of(
                plan.inputs().stream().allMatch(InputRules::followsClock)
                        ? "all inputs are silent, and the clock needs another " + span(due - seen.eventTime())
                                + " to get there"
                        : "all inputs are silent, and the program waits for events instead of the clock");
    }

    /// Whether the next result of a step only waits because the last events were old.
    boolean waitsAfterOldEvents(Step step) {
        return seen.clockWait() > 0
                && seen.holder().isEmpty()
                && seen.barrier().flow() == Report.Flow.OPEN
                && !step.isInBackground()
                && seen.nextDue(step) > seen.eventTime()
                && seen.nextDue(step) != Long.MAX_VALUE
                && plan.inputs().stream().allMatch(InputRules::followsClock);
    }

    private String holder(EventClock.Holder holder, long due) {
        InputRules input = holder.input();
        String who =
                holder.partition().map(partition -> partition.name() + " of ").orElse("") + "the "
                        + input.step().label();
        Source.Supply supply =
                holder.partition().map(Report.OfPartition::supply).orElse(Source.Supply.CAUGHT_UP);
        if (supply == Source.Supply.UNAVAILABLE) {
            return who + " cannot be read now";
        } else if (!input.isTimed()) {
            return who + " is still being loaded";
        }
        String where = holder.time() == Long.MIN_VALUE
                ? " has had no event yet"
                : " has only reached " + Instant.ofEpochMilli(holder.latest().time())
                        + (input.disorder() == 0
                                ? ""
                                : " and must reach " + Instant.ofEpochMilli(due).plusMillis(input.disorder())
                                        + ", with " + span(input.disorder()) + " allowed for disorder");
        long silent = seen.now() - holder.latest().seenAt();
        return who
                + where
                + (supply == Source.Supply.MORE
                        ? "; it has a backlog"
                        : silent < 1000
                                ? ""
                                : input.silence() == Long.MAX_VALUE
                                        ? "; the program waits for it however long it is silent"
                                        : "; it is left out if it stays silent for another "
                                                + span(Math.max(0, input.silence() - silent)));
    }

    /// What a step has set aside, or why its sink does not take results.
    Optional<String> warning(Step step) {
        long aside = seen.totals(step).aside();
        if (step.work() instanceof Step.Write) {
            return outputs(step)
                    .map(Report.OfOutput::trouble)
                    .filter(trouble -> !trouble.isEmpty())
                    .findFirst()
                    .map(trouble -> "The job keeps waiting for the sink of the " + step.label() + ": " + trouble + ".")
                    .or(() -> Optional.of("Results that the sink of the " + step.label() + " has refused: " + aside
                                    + ", written aside.")
                            .filter(_ -> aside > 0));
        } else if (aside == 0) {
            return Optional.empty();
        }
        boolean isKept = plan.steps().stream()
                .anyMatch(other ->
                        other.work() instanceof Step.Aside && other.inputs().contains(step.index()));
        return Optional.of((step.work() instanceof Step.Read
                        ? "Broken records in the " + step.label()
                        : "Late events at '" + step.name() + "'")
                + ": " + aside
                + (isKept
                        ? ", written aside."
                        : ", in no result of the windows that they missed; " + remedyForLate()
                                + ", or keep them with lateTo."));
    }

    private String remedyForLate() {
        if (seen.eventTime() != Long.MAX_VALUE && seen.eventTime() > seen.now() + AHEAD_MILLIS) {
            return "event time is ahead of the clock, so resume the job with --reset-event-time";
        }
        boolean hasSilent = IntStream.range(0, plan.inputs().size())
                .anyMatch(index -> !seen.barrier().input(index).leftOut().isEmpty());
        return hasSilent
                ? "wait longer for silent partitions with leftOutAfter, allow more disorder in timedBy"
                : "allow more disorder in timedBy";
    }

    private Stream<Report.OfOutput> outputs(Step step) {
        return seen.barrier().outputs().filter(output -> output.step() == step.index());
    }

    private static String percent(double share) {
        return Math.round(100 * share) + " %";
    }

    private static String span(long millis) {
        long seconds = Math.ceilDiv(millis, 1000);
        return millis < 1000
                ? millis + " ms"
                : seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }
}
