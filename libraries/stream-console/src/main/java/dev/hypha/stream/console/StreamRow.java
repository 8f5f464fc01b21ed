package dev.hypha.stream.console;

import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StepProgress;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A stream in the API. The fields mean the same as in [StreamStatus] and [StreamProgress].
record StreamRow(
        String id,
        String name,
        StreamStatus.State state,
        String delivery,
        Instant submitted,
        int attempt,
        Optional<String> driver,
        List<String> workers,
        StreamPosition progress,
        List<String> explanation,
        Optional<String> failure,
        Optional<String> owner) {
    record StreamPosition(
            StreamProgress.Phase phase,
            long events,
            double rate,
            long published,
            long late,
            long broken,
            Optional<Instant> eventTime,
            Optional<Long> checkpoint,
            Optional<Duration> checkpointAgeSeconds,
            long recoveries,
            List<StepProgress> steps) {}

    static StreamRow of(OwnedStream owned) {
        StreamStatus job = owned.status();
        return new StreamRow(
                job.id(),
                job.name(),
                job.state(),
                job.delivery().word(),
                job.submitted(),
                job.attempt(),
                job.driver(),
                job.workers(),
                position(job.progress()),
                job.explanation(),
                job.failure(),
                Optional.of(owned.owner()).filter(it -> !it.isEmpty()));
    }

    private static StreamPosition position(StreamProgress at) {
        Instant now = Instant.now();
        return new StreamPosition(
                at.phase(),
                at.events(),
                at.rate(),
                at.published(),
                at.late(),
                at.broken(),
                at.eventTime(),
                Optional.of(at.checkpoint()).filter(number -> number > 0),
                at.checkpointAt().map(taken -> taken.isAfter(now) ? Duration.ZERO : Duration.between(taken, now)),
                at.recoveries(),
                at.steps());
    }
}
