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
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that runs on the node that spawned it. It reads what the [SpawnedCall] knows from there, and so needs little
/// memory.
final class LocalExecution extends Execution {
    private final SpawnedCall<?> spawned;
    private final Object arguments;

    LocalExecution(NodeParts node, Unit unit, SpawnedCall<?> spawned, Object arguments) {
        super(node, unit);
        this.spawned = spawned;
        this.arguments = arguments;
    }

    /// Returns the arguments of a call as a unit's function needs them.
    @SuppressWarnings("ReferenceEquality") // descriptors are equal by identity
    static Object argumentsFor(Unit unit, FunctionDescriptor<?, ?> function, SpawnedCall<?> call) {
        @Nullable EncodedArguments encoded = call.encoded;
        if (encoded != null) { // it was on another node, and the program may have changed its arguments since
            return encoded.decode(function, unit.values());
        }
        boolean hasCallersClasses =
                unit.isClassPath() || function == call.call().function();
        if (!hasCallersClasses || call.mayRunAgain()) {
            call.saveArguments();
        }
        if (hasCallersClasses) {
            @Nullable Object saved = call.known().arguments;
            return saved != null
                    ? saved
                    : unit.isolation().arguments(call.call().function(), call.arguments());
        }
        WireWriter out = Isolation.writer(call.origin().values());
        call.writeArguments(out, null);
        return function.readArguments(new WireReader(unit.values(), out.buffer().flip()));
    }

    @Override
    public FunctionDescriptor<?, ?> function() {
        FunctionDescriptor<?, ?> called = spawned.call().function();
        return unit.isClassPath()
                ? called
                : Objects.requireNonNull(unit.functions().get(called.id())).descriptor();
    }

    /// Whether the function has the same classes as its caller. Otherwise values are converted through bytes.
    boolean hasCallersClasses() {
        return unit.isClassPath() || function().equals(spawned.call().function());
    }

    private @Nullable Object convert(@Nullable Object result) {
        WireWriter out = Isolation.writer(unit.values());
        OutcomeFrame.writeResult(function(), result, out);
        FunctionDescriptor<?, ?> called = spawned.call().function();
        try {
            return called.readResult(spawned.origin().resultReader(out.buffer().flip()));
        } catch (RuntimeException | Error e) {
            throw new CallRefusedException(OutcomeFrame.unreadableResult(called, e));
        }
    }

    @Override
    public Callers callers() {
        return spawned.callers();
    }

    @Override
    long deadlineNanos() {
        return spawned.known().deadlineNanos;
    }

    /// Saved arguments are copied only now, so that a queued call holds them once.
    @Override
    @SuppressWarnings("ReferenceEquality") // the very object must stay unchanged for the next attempt
    Object takeArguments() {
        return arguments == spawned.known().arguments ? unit.isolation().arguments(function(), arguments) : arguments;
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
            isolated = hasCallersClasses() ? unit.isolation().result(function(), value) : convert(value);
        } catch (RuntimeException | Error e) {
            Failure failure = e instanceof CallRefusedException refused
                    ? refused.failure()
                    : OutcomeFrame.unencodable(function(), e);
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
    Ticket.Terms terms() {
        return new Ticket.Terms(node.id(), priority(), sequence(), declaredProcessors(), spawned instanceof HostedCall);
    }

    @Override
    void reportWaitForProcessor() {
        if (spawned instanceof HostedCall<?> hosted) {
            hosted.returnToStore(this);
        } else if (has(AWAITS_PROCESSOR)) {
            node.balancing().queued(spawned, null);
        }
    }

    @Override
    void askForConsent() {
        node.balancing().stopsWaiting(spawned);
        node.executions().processors().consented(this);
    }

    @Override
    Duration timeout() {
        return spawned.timeout();
    }

    @Override
    void forget() {
        node.executions().ended(this);
        leaveUnit();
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
