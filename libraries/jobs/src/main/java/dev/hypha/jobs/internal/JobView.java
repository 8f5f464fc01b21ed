package dev.hypha.jobs.internal;

import dev.hypha.security.internal.rights.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What a master answers about a job.
///
/// @param id the job's id
/// @param name the name that the user has given to it
/// @param state its state
/// @param submitted when it was submitted
/// @param attempt the number of its current driver, 0 for none yet
/// @param news the driver's last report, if there was one
/// @param end the job's outcome, if it has ended
/// @param plan the job, if the messages of its kind include it
/// @param owner as [Owner#uris] has it
public record JobView(
        String id,
        String name,
        JobState state,
        Instant submitted,
        int attempt,
        Optional<JobNews> news,
        Optional<JobEnding> end,
        Optional<JobPlan> plan,
        List<String> owner) {
    /// Copies the list.
    public JobView {
        owner = owner == null ? List.of() : List.copyOf(owner); // earlier releases have none
    }

    /// What lists show as the owner; empty if it is unknown.
    public String ownerName() {
        return Owner.ofUris(owner).name();
    }

    JobView withoutOptions() {
        return new JobView(id, name, state, submitted, attempt, news, end, plan.map(JobPlan::withoutOptions), owner);
    }
}
