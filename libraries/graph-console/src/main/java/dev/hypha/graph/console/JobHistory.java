package dev.hypha.graph.console;

import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import dev.hypha.graph.SubmittedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// What the console has seen of one job: its latest status, its log, and its progress over time. Thread-safe.
final class JobHistory {
    private static final int POINTS_MAX = 600;
    private static final int CHECKPOINTS_MAX = 100;
    private static final int LINES_MAX = 1_000;

    private final SubmittedJob job;

    /// A set, because each line has its time, and a new master numbers the lines anew.
    private final SequencedSet<String> log = new LinkedHashSet<>();

    private final SequencedSet<JobEvent> checkpoints = new LinkedHashSet<>();
    private List<JobEvent> logged = List.of();
    private List<JobPoint> points = new ArrayList<>();
    private Duration spacing = Duration.ofMillis(400);
    private JobStatus status;
    private String owner = "";
    private Instant moved = Instant.now();

    record JobPoint(Instant at, long superstep, Optional<Long> checkpointed, long active, long messages) {}

    JobHistory(SubmittedJob job, JobStatus status) {
        this.job = job;
        this.status = status;
    }

    /// Records a status and the lines of the log.
    ///
    /// @return what is worth an event, each as the end of a sentence
    synchronized List<String> update(OwnedJob latest, List<String> lines) {
        JobStatus now = latest.status();
        owner = latest.owner();
        JobStatus before = status;
        status = now;
        JobProgress progress = now.news().progress();
        if (!progress.equals(before.news().progress()) || now.state() != before.state()) {
            moved = Instant.now();
        }
        if (!before.state().isEnd() && progress.superstep() > 0) { // it is 0 while a recovery loads the graph
            addPoint(JobRow.progress(now));
        }
        progress.checkpointAt()
                .filter(_ -> checkpoints.isEmpty()
                        || !checkpoints.getLast().superstep().equals(Optional.of(progress.checkpointed())))
                .ifPresent(at -> checkpoints.add(JobEvent.checkpoint(at, progress.checkpointed())));
        limit(checkpoints, CHECKPOINTS_MAX);
        List<String> news = new ArrayList<>(addToLog(lines));
        if (now.state() != before.state()) {
            news.add((now.state() == JobStatus.State.FAILED ? "has " : "is ")
                    + now.state().name().toLowerCase(Locale.ROOT));
        }
        return news;
    }

    synchronized OwnedJob owned() {
        return new OwnedJob(status, owner);
    }

    /// @return the recoveries that are new
    private List<String> addToLog(List<String> lines) {
        List<JobEvent> before = logged;
        if (log.addAll(lines)) {
            limit(log, LINES_MAX);
            logged = JobEvent.ofLog(log);
        }
        return logged.stream()
                .filter(event -> event.kind() == JobEvent.Kind.RECOVERY && !before.isEmpty() && !before.contains(event))
                .map(JobEvent::text)
                .toList();
    }

    /// Drops every second point when there are too many, so that the points always cover the whole job.
    private void addPoint(JobRow.JobPosition position) {
        Instant now = Instant.now();
        if (points.isEmpty()
                || status.state().isEnd()
                || points.getLast().at().plus(spacing).isBefore(now)) {
            points.add(new JobPoint(
                    now, position.superstep(), position.checkpointed(), position.active(), position.messages()));
        }
        if (points.size() > POINTS_MAX) {
            points = new ArrayList<>(points.stream()
                    .gather(Gatherers.windowFixed(2))
                    .map(List::getFirst)
                    .toList());
            spacing = spacing.multipliedBy(2);
        }
    }

    private static void limit(SequencedSet<?> items, int max) {
        while (items.size() > max) {
            items.removeFirst();
        }
    }

    SubmittedJob job() {
        return job;
    }

    synchronized JobStatus status() {
        return status;
    }

    /// When its progress last changed.
    synchronized Instant moved() {
        return moved;
    }

    synchronized List<String> log() {
        return List.copyOf(log);
    }

    synchronized List<JobPoint> points() {
        return List.copyOf(points);
    }

    /// The timeline, oldest first.
    synchronized List<JobEvent> events() {
        return Stream.concat(logged.stream(), checkpoints.stream())
                .sorted(Comparator.comparing(JobEvent::at))
                .toList();
    }
}
