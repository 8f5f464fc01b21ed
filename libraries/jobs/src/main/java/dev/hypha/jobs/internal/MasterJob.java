package dev.hypha.jobs.internal;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A job, and the latest reports of its driver. Only its [Master] changes it.
final class MasterJob {
    final JobJournal journal = new JobJournal();
    JobRecord record;
    Instant heard;
    Instant driven;

    /// Counts the ends that this master has seen; 0 if the job has ended under an earlier one.
    long endNumber;

    @Nullable
    JobNews news;
    /// The ended record for which a cancel has come.
    @Nullable
    JobRecord givenUp;

    MasterJob(JobRecord record, Instant now) {
        this.record = record;
        this.heard = now;
        this.driven = now;
    }

    /// Whether the job, once it has ended, could continue from a checkpoint.
    boolean keepsCheckpoints() {
        return record.state() != JobState.DONE && record.plan().checkpoints().isPermanent();
    }

    DriverId driver() {
        return new DriverId(record.id(), record.attempt());
    }

    JobView view() {
        return new JobView(
                record.id(),
                record.plan().name(),
                record.state(),
                record.submitted(),
                record.attempt(),
                Optional.ofNullable(news),
                record.end(),
                Optional.of(record.plan()),
                record.owner());
    }
}
