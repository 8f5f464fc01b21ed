package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The data of a call that its function can read: its node, callers, deadline, children and checkpoints.
abstract class ExecutionContext extends Lifecycle implements TaskContext {
    final NodeParts node;

    /// The code that the call runs in.
    final Unit unit;

    private volatile @Nullable Family family;

    ExecutionContext(NodeParts node, Unit unit) {
        this.unit = unit;
        this.node = node;
    }

    /// The function that the call runs.
    public abstract FunctionDescriptor<?, ?> function();

    /// The identities on whose behalf the call runs.
    public abstract Callers callers();

    /// The deadline by `System.nanoTime()`, 0 for none.
    abstract long deadlineNanos();

    /// The children and listeners of this execution, created on first use.
    final Family family() {
        @Nullable Family existing = family;
        if (existing != null) {
            return existing;
        }
        synchronized (this) {
            existing = family;
            if (existing == null) {
                existing = new Family();
                family = existing;
            }
        }
        if (isRequested()) {
            existing.cancelChildren();
        }
        return existing;
    }

    /// The children and listeners of this execution, or null if there are none.
    final @Nullable Family familyOrNull() {
        return family;
    }

    /// The demands of the call on this node.
    Demands demands() {
        @Nullable Family members = family;
        return members == null ? Demands.NONE : members.demands();
    }

    /// The unfinished calls that this one has spawned.
    final TaskDetails.Kin kin() {
        @Nullable Family members = family;
        return members == null ? TaskDetails.Kin.NONE : members.kin();
    }

    /// The id of the task.
    @Override
    public abstract TaskId id();

    @Override
    public final NodeId node() {
        return node.id();
    }

    @Override
    public final List<String> callerIdentities() {
        return callers().identities().stream().map(Identity::uri).toList();
    }

    @Override
    public final Optional<Duration> remaining() {
        long deadlineNanos = deadlineNanos();
        return deadlineNanos == 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime())));
    }

    @Override
    public final DistributedRuntime runtime() {
        return node.runtime();
    }

    /// Stops counting the call as a user of its unit, at most once.
    final void leaveUnit() {
        if (!unit.isClassPath() && (setBits(LEFT_UNIT) & LEFT_UNIT) == 0) {
            unit.leave();
        }
    }

    // ---- cancellation

    @Override
    public final Cancellation cancellation() {
        return this;
    }

    @Override
    public final void onRequest(Runnable action) {
        family().onRequest(action, this);
    }

    // ---- checkpoints

    @Override
    public final void checkpoint(Object state) {
        Checkpoint made = Checkpoint.of(function(), state, unit.values());
        if (!hasEnded()) {
            keep(made);
        }
    }

    /// Gives a checkpoint to the caller, which keeps it.
    abstract void keep(Checkpoint checkpoint);

    /// The checkpoint of an earlier attempt, or null.
    abstract @Nullable Checkpoint kept();

    @Override
    public final <T> Optional<T> restored(Class<T> type) {
        Class<?> declared = Checkpoint.type(function());
        if (!type.equals(declared)) {
            throw new IllegalArgumentException("HYP-CALL-011 " + function().name() + " declares checkpoints of "
                    + declared.getName() + ", and was asked for a " + type.getName());
        }
        return Optional.ofNullable(kept()).map(checkpoint -> checkpoint.read(unit.values(), type));
    }
}
