package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.util.function.Predicate;

/// Waits for submitted jobs.
final class JobStatuses {
    private JobStatuses() {}

    /// Waits until the status of a job fits, and fails if the job ends before that.
    static JobStatus await(SubmittedJob job, Predicate<JobStatus> condition) {
        JobStatus status = Await.value(
                job::status, now -> condition.test(now) || now.state().isEnd());
        assertTrue(condition.test(status), status::toString);
        return status;
    }
}
