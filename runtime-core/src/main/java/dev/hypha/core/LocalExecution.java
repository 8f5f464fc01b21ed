package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.FunctionDescriptor;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that runs on the node that spawned it. It reads what the [SpawnedCall] knows from there, and so needs only 48
/// bytes.
final class LocalExecution extends Execution {
    private final SpawnedCall<?> spawned;
    private final Object arguments;

    LocalExecution(NodeParts node, SpawnedCall<?> spawned, Object arguments) {
        super(node);
        this.spawned = spawned;
        this.arguments = arguments;
    }

    @Override
    public FunctionDescriptor<?, ?> function() {
        return spawned.call().function();
    }

    @Override
    public Callers callers() {
        return spawned.callers();
    }

    @Override
    long deadlineNanos() {
        return spawned.known().deadlineNanos;
    }

    @Override
    Object takeArguments() {
        return arguments;
    }

    /// The arguments as they were when the call was placed here. Another node receives them if the call does
    /// not start.
    Object arguments() {
        return arguments;
    }

    @Override
    @Nullable
    Failure succeeded(@Nullable Object value) {
        Object isolated;
        try {
            isolated = node.isolation().result(function(), value);
        } catch (RuntimeException | Error e) {
            Failure failure = OutcomeFrame.unencodable(function(), e);
            failed(failure);
            return failure;
        }
        recordEnd(null);
        node.health().succeeded(spawned, node.id());
        @SuppressWarnings("unchecked") // the function made it for this call
        SpawnedCall<Object> typed = (SpawnedCall<Object>) spawned;
        typed.succeed(isolated);
        return null;
    }

    @Override
    void failed(Failure failure) {
        recordEnd(failure);
        spawned.attemptFailed(failure, this);
    }

    @Override
    Demands demands() {
        return Demands.of(spawned.call().placement());
    }

    @Override
    Duration timeout() {
        return spawned.timeout();
    }

    @Override
    void forget() {
        node.executions().ended(this);
    }

    @Override
    public TaskId id() {
        return spawned.id();
    }

    @Override
    public Optional<String> name() {
        return spawned.call().name();
    }

    @Override
    public int attempt() {
        return spawned.attempt();
    }

    @Override
    public NodeId caller() {
        return node.id();
    }

    @Override
    public void report(Progress progress) {
        spawned.progressed(progress);
    }

    @Override
    Progress progress() {
        return spawned.progress();
    }

    @Override
    void keep(Checkpoint checkpoint) {
        spawned.checkpointed(checkpoint, this);
    }

    @Override
    @Nullable
    Checkpoint kept() {
        return spawned.restored();
    }

    @Override
    TaskDetails details() {
        return details(
                spawned.isDetached(),
                spawned.parent(),
                new TaskDetails.Checkpoints(
                        spawned.restored() != null, spawned.checkpointBytes().isPresent()));
    }

    @Override
    int priority() {
        return spawned.priority();
    }

    @Override
    @Nullable
    Execution parentHere() {
        return spawned.parentExecution();
    }

    @Override
    LogEntries logEntries() {
        return spawned.known().logEntries;
    }

    SpawnedCall<?> spawned() {
        return spawned;
    }

    long sequence() {
        return spawned.sequence();
    }
}
