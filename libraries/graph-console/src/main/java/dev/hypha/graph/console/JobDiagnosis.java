package dev.hypha.graph.console;

import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Finding.Severity;
import dev.hypha.graph.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Judges a job by its history.
final class JobDiagnosis {
    private static final Duration STANDSTILL = Duration.ofSeconds(30);
    private static final Duration RECENT = Duration.ofMinutes(5);

    private JobDiagnosis() {}

    static JobExplanation explain(JobHistory history) {
        return JobExplanation.of(history.status(), waiting(history));
    }

    private static Optional<String> waiting(JobHistory history) {
        return history.events().reversed().stream()
                .findFirst()
                .map(JobEvent::text)
                .filter(text -> text.startsWith("waits "));
    }

    static Optional<Finding> finding(JobHistory history, Instant now) {
        JobStatus job = history.status();
        List<JobEvent> recent = history.events().reversed().stream()
                .filter(event -> event.at().isAfter(now.minus(RECENT)))
                .toList();
        Duration still = Duration.between(history.moved(), now);
        if (job.state() == JobStatus.State.FAILED && !recent.isEmpty()) {
            return finding(Severity.FAILING, job, "has failed", explain(history).state());
        }
        if (job.state() == JobStatus.State.PAUSED) {
            return finding(
                    Severity.UNUSUAL, job, "is paused", "It keeps its workers and their memory until it is resumed.");
        }
        if (job.state().isEnd()) {
            return Optional.empty();
        }
        if (waiting(history).isPresent() || still.compareTo(STANDSTILL) > 0) {
            return finding(
                    Severity.SLOW,
                    job,
                    "does not move",
                    "It has reported no progress for " + Finding.text(still) + ". "
                            + explain(history).state());
        }
        return recent.stream()
                .filter(event -> event.kind() == JobEvent.Kind.RECOVERY)
                .findFirst()
                .flatMap(event -> finding(Severity.UNUSUAL, job, "has recovered", "It " + event.text() + "."));
    }

    private static Optional<Finding> finding(Severity severity, JobStatus job, String what, String reason) {
        return Optional.of(new Finding(severity, "The job " + job.name() + " " + what, reason, "jobs/" + job.id()));
    }
}
