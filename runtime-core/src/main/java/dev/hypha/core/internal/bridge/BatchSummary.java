package dev.hypha.core.internal.bridge;

import dev.hypha.spi.internal.progress.ProgressFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// How far a [Batch] is.
///
/// @param number from 1, in the order of the first calls
/// @param step its number in its pipeline; empty for a scope
/// @param functions the first few that it has called
/// @param figures those of its progress line
/// @param running the calls that may run now
/// @param waiting the calls that wait for a worker, their turn or a retry
/// @param meanRun of the calls that have succeeded
public record BatchSummary(
        long number,
        Optional<Long> step,
        List<String> functions,
        boolean hasEnded,
        Instant began,
        Duration elapsed,
        ProgressFigures figures,
        BatchCounts counts,
        int running,
        int waiting,
        Optional<Duration> meanRun) {}
