package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.code.Isolation;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that runs on the node that spawned it. It reads what the [SpawnedCall] knows from there, and so needs little
/// memory.
final class LocalExecution extends Execution {
    private final SpawnedCall<?> spawned;
    private final Object arguments;

    LocalExecution(ExecutionHost host, Unit unit, SpawnedCall<?> spawned, Object arguments) {
        super(host, unit, false);
        this.spawned = spawned;
        this.arguments = arguments;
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
        return spawned.known().deadlineNanos();
    }

    /// Saved arguments are copied only now, so that a queued call holds them once.
    @Override
    @SuppressWarnings("ReferenceEquality") // the very object must stay unchanged for the next attempt
    Object takeArguments() {
        return arguments == spawned.known().savedArguments()
                ? unit.isolation().arguments(function(), arguments)
                : arguments;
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
        Endings.record(this, null);
        spawned.dispatcher.routing().health().succeeded(spawned, node());
        spawned.succeed(isolated);
        return null;
    }

    @Override
    void failed(Failure failure) {
        Endings.record(this, failure);
        spawned.attemptFailed(failure, this);
    }

    @Override
    Demands demands() {
        return Demands.of(spawned.call().placement());
    }

    @Override
    Caller queuedBy() {
        NodeQueue queue = spawned.dispatcher.executions().queue();
        return spawned instanceof HostedCall ? queue.store : queue.own;
    }

    @Override
    TreePlace place() {
        @Nullable TreePlace inherited = spawned.place();
        return inherited != null ? inherited : queuedBy().ofRoots;
    }

    /// Lets the call leave for another node, because it waits here.
    @Override
    void reportQueued(boolean isFull) {
        if (spawned instanceof HostedCall<?> hosted) {
            hosted.returnToStore(this);
        } else if (state().waitsFor(Wait.QUEUE)) {
            spawned.dispatcher.routing().balancing().queued(spawned, null, isFull);
        }
    }

    @Override
    void reportDequeued() {
        spawned.dispatcher.routing().balancing().stopsWaiting(spawned);
    }

    @Override
    boolean hasMissedCutOff() {
        return host.node().status().isCutOff() && !ungated && !profile().isBackground();
    }

    @Override
    void confirmStart() {
        if (hasMissedCutOff()) {
            state().stop(Reason.CANCELLED);
        } else if (!spawned.wins(CallerState.Event.START, this)) {
            state().stop(spawned.isCancelRequested() ? Reason.CANCELLED : Reason.DEADLINE);
        }
    }

    @Override
    void reportNested(Children children) {
        if (spawned.wins(CallerState.Event.NESTED_REMAIN, this)) {
            children.whenSettled(spawned::nestedEnded);
        }
    }

    @Override
    void reportPrograms(Map<String, Long> hashes) {
        spawned.startedPrograms(hashes);
    }

    @Override
    String key() {
        return spawned.call().options().idempotencyKey().orElse("");
    }

    @Override
    Duration timeout() {
        return spawned.timeout();
    }

    @Override
    Optional<Duration> timeLimit() {
        Optional<Duration> ofCaller = spawned.call().timeLimit();
        return ofCaller.isPresent() ? ofCaller : function().declaredOptions().timeLimit();
    }

    @Override
    void forget() {
        spawned.dispatcher.executions().ended(this);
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
        return node();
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
        return spawned.known().restoredCheckpoint();
    }

    @Override
    void noteCheckpointRead() {
        if (spawned instanceof HostedCall<?> hosted) {
            hosted.storedRun().checkpointWasRead();
        }
    }

    @Override
    boolean hasCheckpoint() {
        return spawned.known().checkpoint() != null;
    }

    @Override
    boolean detached() {
        return spawned.isDetached();
    }

    @Override
    Optional<TaskId> parentId() {
        return spawned.parent();
    }

    @Override
    boolean isLocal() {
        return true;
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
    boolean isNested() {
        return parentHere() != null;
    }

    @Override
    FileCarrier.CalleeEnd fileEnd() {
        return host.node().files().ownEnd(spawned.dispatcher.files()::findHere);
    }

    @Override
    CallerContext callerContext() {
        return spawned.known().context().callerContext();
    }

    @Override
    @Nullable
    StoredRun storedRun() {
        return spawned.storedRun();
    }

    SpawnedCall<?> spawned() {
        return spawned;
    }

    @Override
    long sequence() {
        return spawned.sequence();
    }
}
