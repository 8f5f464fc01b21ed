package dev.hypha.jobs.internal;

import java.time.Instant;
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
public record JobView(
        String id,
        String name,
        JobState state,
        Instant submitted,
        int attempt,
        Optional<JobNews> news,
        Optional<JobEnding> end,
        Optional<JobPlan> plan) {}
