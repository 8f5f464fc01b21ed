package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// What one worker knows of its execution, and what it runs on.
///
/// @param background runs sinks and stores checkpoints
/// @param nanos a clock as [System#nanoTime]
public record WorkerContext(Job job, Launch launch, int worker, int workers, Executor background, LongSupplier nanos) {
    Checkpoint base() {
        return launch.point().base();
    }

    boolean restores(Step step) {
        return launch.point().kept().contains(step.label());
    }

    byte[] read(Checkpoint.Chunk chunk) {
        return new Archive(job.store().orElseThrow(), base().scope()).read(chunk);
    }

    ByteReader reader(byte[] bytes) {
        return new ByteReader(bytes, base().layouts());
    }
}
