package dev.hypha.console.internal.batches;

import dev.hypha.core.internal.bridge.BatchCounts;
import dev.hypha.core.internal.bridge.BatchSummary;
import dev.hypha.spi.internal.progress.ProgressFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The figures of one batch in the API.
///
/// @param step empty for a scope
/// @param total empty if the program has not shown how many inputs there are
/// @param done the sum of the succeeded, remembered and failed inputs
record BatchRow(
        long number,
        Optional<Long> step,
        List<String> functions,
        boolean ended,
        Instant began,
        Duration elapsedSeconds,
        Optional<Long> total,
        long done,
        BatchCounts counts,
        int runningCalls,
        int waitingCalls,
        Optional<Double> perSecond,
        Optional<Duration> leftSeconds,
        Optional<Duration> meanRunSeconds) {
    static BatchRow of(BatchSummary batch) {
        ProgressFigures figures = batch.figures();
        return new BatchRow(
                batch.number(),
                batch.step(),
                batch.functions(),
                batch.hasEnded(),
                batch.began(),
                batch.elapsed(),
                Optional.of(figures.total()).filter(total -> total > 0),
                figures.done(),
                batch.counts(),
                batch.running(),
                batch.waiting(),
                figures.perSecond(batch.elapsed()),
                figures.left(batch.elapsed()).filter(_ -> !batch.hasEnded()),
                batch.meanRun());
    }
}
