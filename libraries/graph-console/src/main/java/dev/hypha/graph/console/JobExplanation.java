package dev.hypha.graph.console;

import dev.hypha.console.spi.Finding;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import java.util.Optional;

/// Sentences that say whether a graph job moves, and what a crash would cost.
///
/// @param state what the job does or waits for, or how it has ended
/// @param crash what the loss of a worker would cost; empty once the job has ended
public record JobExplanation(String state, Optional<String> crash) {
    /// Explains a job.
    ///
    /// @param status its status
    /// @param waitsFor the answer of [dev.hypha.graph.SubmittedJob#waitsFor]
    /// @return the explanation
    public static JobExplanation of(JobStatus status, Optional<String> waitsFor) {
        JobRow job = JobRow.of(new OwnedJob(status, ""));
        JobRow.JobPosition at = job.progress();
        String state = switch (job.state()) {
            case DONE -> "It is done after " + Finding.text(at.superstep(), "superstep") + ".";
            case FAILED -> "It failed: " + job.failure().orElse("see its log.");
            case CANCELLED -> "It was cancelled.";
            case CANCELLING -> "It ends after the current superstep.";
            case PAUSED ->
                at.phase() == JobProgress.Phase.PAUSED
                        ? "It is paused after superstep " + at.superstep() + "."
                        : "It is about to pause.";
            case RUNNING -> waitsFor.map(text -> "It " + text + ".").orElseGet(() -> running(at));
        };
        return new JobExplanation(state, job.state().isEnd() ? Optional.empty() : Optional.of(crash(at)));
    }

    private static String running(JobRow.JobPosition at) {
        return switch (at.phase()) {
            case INIT -> "It starts its workers.";
            case LOAD -> "Its workers read the graph.";
            case BEGIN -> "Its workers set their first values.";
            case FINISH -> "It writes its results.";
            default ->
                "It has finished superstep " + at.superstep()
                        + at.restSeconds()
                                .map(rest -> ", with about " + Finding.text(rest) + " to go.")
                                .orElse(".");
        };
    }

    private static String crash(JobRow.JobPosition at) {
        return at.checkpointed()
                .map(kept -> "If a worker were lost now, it would read the graph again and repeat "
                        + Finding.text(Math.max(0, at.superstep() - kept), "superstep") + ".")
                .orElse("It has no checkpoint: if a worker were lost now, it would begin again.");
    }
}
