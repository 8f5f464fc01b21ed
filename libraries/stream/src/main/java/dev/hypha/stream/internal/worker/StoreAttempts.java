package dev.hypha.stream.internal.worker;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.jobs.internal.StorePatience;
import java.util.Optional;

/// Repeats a worker's writes of checkpoints until the store takes them, or the worker ends. Thread safe.
final class StoreAttempts {
    private volatile Optional<String> trouble = Optional.empty();
    private volatile boolean isClosed;

    void perform(Runnable write) {
        try {
            var _ = StorePatience.ENDLESS.get(() -> attempt(write), () -> isClosed, _ -> {});
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExecutionFailure(ExecutionFailure.Cause.LOST, "the worker has ended");
        } finally {
            trouble = Optional.empty();
        }
    }

    private boolean attempt(Runnable write) {
        try {
            write.run();
            return true;
        } catch (CheckpointException e) {
            trouble = Optional.ofNullable(e.getMessage());
            throw e;
        }
    }

    /// Why a write waits.
    Optional<Report.OfOutput> report() {
        return trouble.map(why -> new Report.OfOutput(Report.CHECKPOINT_STORE, 0, Report.Flow.OPEN, why));
    }

    void close() {
        isClosed = true;
    }
}
