package dev.hypha.stream;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How far a stream job is.
///
/// @param phase what it does
/// @param workers the number of its workers
/// @param rounds the number of rounds since its first start
/// @param eventTime windows that end by this time are closed; empty before the first event and after the input's end
/// @param checkpoint the number of the newest checkpoint, or 0
/// @param checkpointAt when that was taken, or last found to have the current state
/// @param recoveries how often the current driver has replaced the workers
/// @param steps the steps, each after those that it reads; empty before the first round
/// @param explanation sentences that say what limits the job and what holds its windows back, the most important first
public record StreamProgress(
        Phase phase,
        int workers,
        long rounds,
        Optional<Instant> eventTime,
        long checkpoint,
        Optional<Instant> checkpointAt,
        long recoveries,
        List<StepProgress> steps,
        List<String> explanation) {
    /// What a job does.
    public enum Phase {
        /// It waits for its first workers.
        STARTING,
        /// It processes events.
        RUNNING,
        /// It replaces its workers after a loss.
        RECOVERING,
        /// It stores its state and publishes its results, before it pauses or ends.
        SETTLING,
        /// It waits until it is resumed.
        PAUSED,
        /// All its inputs have ended, and all results are published.
        DONE,
        /// It was stopped, and can be resumed.
        STOPPED,
        /// It has failed, and can be resumed.
        FAILED;

        /// Whether the job has ended.
        public boolean isEnd() {
            return this == DONE || this == STOPPED || this == FAILED;
        }
    }

    /// Copies the lists.
    public StreamProgress {
        steps = List.copyOf(steps);
        explanation = List.copyOf(explanation);
    }

    /// The progress of a job about which only one sentence is known.
    public static StreamProgress of(Phase phase, String sentence) {
        return new StreamProgress(phase, 0, 0, Optional.empty(), 0, Optional.empty(), 0, List.of(), List.of(sentence));
    }

    /// The number of events that were read.
    public long events() {
        return ofKind("input").mapToLong(StepProgress::out).sum();
    }

    /// The number of events that were recently read in a second.
    public double rate() {
        return ofKind("input").mapToDouble(StepProgress::rate).sum();
    }

    /// The number of results that the sinks have.
    public long published() {
        return ofKind("output").mapToLong(StepProgress::out).sum();
    }

    /// The number of records that were not events.
    public long broken() {
        return ofKind("input").mapToLong(StepProgress::aside).sum();
    }

    /// The number of late events, over all steps.
    public long late() {
        return steps.stream().mapToLong(StepProgress::aside).sum() - broken() - refused();
    }

    /// The number of results that sinks have refused, and that were written aside.
    public long refused() {
        return ofKind("output").mapToLong(StepProgress::aside).sum();
    }

    private Stream<StepProgress> ofKind(String kind) {
        return steps.stream().filter(step -> step.kind().equals(kind));
    }

    /// A summary in one line.
    public String line() {
        return phase.name().toLowerCase(Locale.ROOT)
                + (steps.isEmpty()
                        ? ""
                        : String.format(Locale.ROOT, ": %,d events", events())
                                + (phase == Phase.RUNNING ? String.format(Locale.ROOT, " (%,.0f/s)", rate()) : "")
                                + String.format(Locale.ROOT, ", %,d results", published())
                                + (late() == 0 ? "" : ", " + late() + " late")
                                + (broken() == 0 ? "" : ", " + broken() + " broken")
                                + (refused() == 0 ? "" : ", " + refused() + " refused")
                                + eventTime
                                        .map(time -> ", event time " + time.truncatedTo(ChronoUnit.SECONDS))
                                        .orElse("")
                                + (checkpoint == 0 ? "" : ", checkpoint " + checkpoint));
    }
}
