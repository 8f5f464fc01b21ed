package dev.hypha.stream;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.stream.internal.cluster.StreamPlan;
import dev.hypha.stream.internal.plan.Job;
import java.util.Optional;
import java.util.function.Supplier;

/// The job of a spec on this node, and its store while it is in use.
final class OpenJob implements Supplier<Job>, AutoCloseable {
    final SpecReader spec;

    /// Empty while a job is only checked.
    private final Optional<DistributedRuntime> runtime;

    private Optional<CheckpointStore> store = Optional.empty();

    OpenJob(StreamSpec spec, String submission, Optional<DistributedRuntime> runtime) {
        this.spec = new SpecReader(spec, submission);
        this.runtime = runtime;
    }

    static OpenJob of(StreamPlan plan) {
        return of(plan, Owner.UNKNOWN);
    }

    /// @param owner on whose behalf its steps and sinks call functions
    static OpenJob of(StreamPlan plan, Owner owner) {
        return new OpenJob(
                StreamSpec.parse(plan.spec()),
                plan.submission(),
                Optional.of(NodeBridge.of(TaskContext.current().runtime()).runtimeFor(owner)));
    }

    /// Checks the job, and opens its store.
    @Override
    public Job get() {
        SpecReader.Parts parts = spec.parts(runtime.isPresent());
        return new Job(
                spec.name, parts.plan(), spec.delivery, store(), spec.interval, parts.state(), runtime, spec.resume);
    }

    Optional<CheckpointStore> store() {
        store = store.or(() -> spec.store.map(this::open));
        return store;
    }

    /// A bucket that has accepted the job and now refuses it probably gets new keys, so the job waits.
    private CheckpointStore open(StoreSettings settings) {
        try {
            return CheckpointStores.open(settings.store(), settings.options());
        } catch (CheckpointException e) {
            throw runtime.isPresent() && e.getCause() instanceof ObjectStoreException refusal
                    ? new CheckpointException(
                            CheckpointException.Kind.UNAVAILABLE, "the store cannot be opened", refusal)
                    : e;
        }
    }

    @Override
    public void close() {
        store.ifPresent(CheckpointStore::close);
    }
}
