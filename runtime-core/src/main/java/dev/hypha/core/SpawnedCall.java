package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Failure.TimedOut.Phase;
import dev.hypha.NodeId;
import dev.hypha.Outcome.Success;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.SpawnFrame;
import dev.hypha.placement.internal.SpreadCounts;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that this node has spawned: how it starts, how its attempts are sent, and how it ends. The [Dispatcher]
/// places the attempts.
///
/// One object is the handle, the frame that is sent, and the entry in the link's table, so that a call allocates
/// little else. [AttemptState] knows where the current attempt is, and [FailedAttempt] what follows it.
sealed class SpawnedCall<R> extends AttemptState<R> implements OutgoingFrame, SpreadCounts.Holder
        permits ObservedSpawn, HostedCall {
    private final NodeParts node;
    private final long sequence;
    private final @Nullable Execution parent;

    @Nullable
    SpawnedCall<?> nextSibling;

    @Nullable
    SpawnedCall<?> previousSibling;

    private volatile boolean cancelRequested;
    private final boolean detached;
    private volatile @Nullable SpawnExtras extras;

    /// Set if the arguments can change and have been sent, until the call ends.
    volatile @Nullable EncodedArguments encoded;

    SpawnedCall(Call<R> call, NodeParts node, long sequence, @Nullable Execution parent, boolean detached) {
        super(Unit.keptInOwn(call));
        this.node = node;
        this.sequence = sequence;
        this.parent = detached ? null : parent; // else a task that detaches its successor would keep all before it
        this.detached = detached;
        if (parent != null) {
            inherit(parent);
        }
        if (!node.logContextKeys().isEmpty()
                || (parent != null && !parent.logEntries().isEmpty())) {
            extras().logEntries =
                    LogContext.capture(node.logContextKeys(), parent == null ? LogEntries.NONE : parent.logEntries());
        }
    }

    private void inherit(Execution from) {
        Callers callers = from.family().callers(from);
        if (detached) {
            extras().callers = callers;
            extras().detachedFrom = from.id();
        } else if (from.priority() != 0 && !call().hasPriority()) {
            extras().inheritedPriority = from.priority();
        }
    }

    // ---- reports to a listener, if there is one: see ObservedSpawn

    /// Reports that the current attempt goes to a node.
    void tellPlaced(NodeId where) {}

    /// The position of the current attempt in a trace.
    @Nullable
    TraceContext trace() {
        return null;
    }

    /// Reports that a node has refused the call.
    void tellRefused(Failure why) {}

    /// Reports that another attempt follows.
    void tellRetried(Failure why) {}

    /// Reports that the call continues on another node.
    void tellMigrated(Failure why) {}

    /// Reports that the call has ended.
    void tellEnd() {}

    /// Returns the extras for writing, creating them on first use.
    synchronized SpawnExtras extras() {
        @Nullable SpawnExtras existing = extras;
        if (existing == null) {
            existing = new SpawnExtras();
            extras = existing;
        }
        return existing;
    }

    /// Returns the extras, which must not be changed.
    SpawnExtras known() {
        @Nullable SpawnExtras existing = extras;
        return existing == null ? SpawnExtras.NONE : existing;
    }

    // ---- spawning

    /// Starts the first attempt.
    ///
    /// @param scope the time limit of the scope that contains the call, if any
    void start(TimeLimit scope) {
        node.dispatcher().open().begin();
        try {
            begin(scope);
        } catch (RuntimeException | Error e) {
            broke(e); // else a drain would wait for it
            throw e;
        }
    }

    private void begin(TimeLimit scope) {
        try {
            call().options().resumedFrom().ifPresent(this::resume);
        } catch (RuntimeException e) {
            fail(OutcomeFrame.unencodable("the state that " + call().function().name() + " is to go on from", e));
            return;
        }
        TimeLimit limit = TimeLimit.of(call().options().timeout())
                .orSooner(TimeLimit.until(parent == null ? 0 : parent.deadlineNanos()))
                .orSooner(scope);
        if (!limit.isNone()) {
            extras().startDeadline(limit, node.timers(), this::expire);
        }
        if (parent != null && !parent.family().add(this)) {
            fail(new Failure.NotStarted("the call that spawned it has ended"));
            return;
        }
        if (parent != null && parent.isRequested()) {
            failCancelled();
            return;
        }
        if (limit.isOver()) {
            expire();
            return;
        }
        dispatch();
    }

    /// Places the first attempt.
    void dispatch() {
        node.dispatcher().dispatch(this);
    }

    // ---- being placed

    /// The unit whose code has made the call, and whose codec therefore encodes it.
    Unit origin() {
        return node.units().of(call().function());
    }

    /// Chooses the active version, unless the call has one. It keeps that for all attempts.
    void pin(UnitView units) {
        @Nullable String version = units.active().get(call().unit().orElse(""));
        if (version != null) {
            runsIn(version);
        }
    }

    /// Whether the function says that it is idempotent, or the deployment of its unit does.
    boolean isIdempotent() {
        FunctionDescriptor<?, R> function = call().function();
        return function.traits().idempotent()
                || call().unit()
                        .filter(version -> node.peers().destinations().units().isIdempotent(version, function.id()))
                        .isPresent();
    }

    /// Whether another attempt may follow one that has run on this node.
    boolean mayRunAgain() {
        return call().options().retry().attempts() > 1 && isIdempotent();
    }

    boolean hasKey() {
        return call().options().idempotencyKey().isPresent();
    }

    boolean isCancelRequested() {
        return cancelRequested;
    }

    @Override
    public void hold(SpreadCounts.Ticket ticket) {
        extras().ticket = ticket;
        if (isDone()) {
            ticket.giveBack(); // it may have ended before the ticket was set
        }
    }

    /// Sets this node as the target of the current attempt.
    void goesTo(LocalExecution execution) {
        tellPlaced(node.id());
        execution.arrived(trace());
        target(execution);
    }

    /// Sets another node as the target of the current attempt, which is about to be sent.
    void goesTo(CallerLink link) {
        prepareToSend();
        tellPlaced(link.peerId());
        target(link);
        link.placed();
    }

    /// The number of the current attempt, from 1.
    int attempt() {
        return known().attempt;
    }

    /// Begins the next attempt, which must be placed.
    void goesAgain() {
        extras().attempt++;
        goesNowhere();
    }

    /// Ends a call without a running attempt, because the node has closed.
    void nodeClosed() {
        failUnplaced(new Failure.NotStarted("node " + node.id() + " has closed"));
    }

    /// Ends a cancelled call whose current attempt has not started. An earlier one may have.
    void failCancelled() {
        fail(new Failure.Cancelled(known().lastRun != null, false));
    }

    /// Fails the call because no node accepts the current attempt. If an earlier attempt may have run, the call
    /// ends with the failure of that attempt.
    void failUnplaced(Failure refusal) {
        fail(known().whenUnplaced(refusal));
    }

    // ---- the frame

    @Override
    public void writeTo(FrameWriter out) {
        if (!(target() instanceof CallerLink link)) {
            return;
        }
        @Nullable EncodedArguments arguments = encoded; // first, as the end of the call removes them
        if (isDone()) {
            link.notSent();
            forgetTarget();
            return;
        }
        if (cancelRequested) {
            link.notSent();
            failCancelled();
            return;
        }
        if (link.isClosed() || link.isParted()) {
            attemptFailed(
                    new Failure.NotStarted("node " + link.peerId() + " was given up before the call was sent"), link);
            return;
        }
        long id = link.nextCallId();
        Call<R> call = call();
        SpawnExtras more = known();
        sentAs(id);
        link.register(id, this);
        SpawnFrame.begin(
                out,
                id,
                call,
                sequence,
                attempt(),
                priority(),
                detached,
                more.deadlineNanos,
                callers(),
                link.knows(Features.TRACE_CONTEXT) ? trace() : null,
                link.knows(Features.NAMES) ? call.name().orElse(null) : null,
                link.knows(Features.LOG_CONTEXT) ? more.logEntries : LogEntries.NONE,
                more.checkpoint);
        if (arguments != null) {
            arguments.appendTo(out);
        } else {
            writeArguments(out, agreedWith(link));
        }
        if (cancelRequested) {
            link.sendCancel(id);
        }
    }

    /// The arguments as they were when the call was spawned, unless they are [#encoded].
    Object arguments() {
        @Nullable Object saved = known().arguments;
        return saved == null ? call().arguments() : saved;
    }

    /// Copies arguments that can change, unless that has been done. It must happen before `spawn` returns if they are
    /// needed after that.
    void saveArguments() {
        FunctionDescriptor<?, R> function = call().function();
        if (!function.traits().argumentsImmutable() && encoded == null && known().arguments == null && !isDone()) {
            extras().arguments = origin().isolation().arguments(function, call().arguments());
        }
    }

    @SuppressWarnings("unchecked") // the call was made with this function's own argument record
    void writeArguments(WireWriter out, @Nullable ValueCodec agreed) {
        ((FunctionDescriptor<Object, ?>) call().function()).writeArguments(arguments(), origin().writer(out, agreed));
    }

    /// A unit on the callee has types of its own, on which nothing was agreed.
    @Nullable
    ValueCodec agreedWith(CallerLink link) {
        return call().unit().isEmpty() ? link.agreed() : null;
    }

    @Override
    public void dropped(CloseReason reason) {
        if (reason.kind() == CloseReason.Kind.UNENCODABLE) {
            if (target() instanceof CallerLink link) {
                link.notSent();
            }
            fail(new Failure.Incompatible("HYP-WIRE-004", reason.message(), false));
        } else if (target() instanceof CallerLink link) {
            link.closing();
            attemptFailed(
                    new Failure.NotStarted("the connection to " + link.peerId() + " closed before the call was sent ("
                            + reason.message() + ")"),
                    link);
        }
    }

    @Override
    public int queuedBytes() {
        @Nullable EncodedArguments arguments = encoded;
        return arguments == null ? 0 : arguments.size();
    }

    // ---- the end of an attempt

    /// Handles an attempt that ended without a result.
    ///
    /// @param source the target of that attempt; if it is not the current one, the report is outdated and ignored
    void attemptFailed(Failure failure, Object source) {
        if (isDone() || !endAttemptAt(source)) {
            return; // another thread has already reported the end of this attempt
        }
        leaveNode();
        FailedAttempt failed = new FailedAttempt(node, this, failure, source);
        if (call().retries().hasConditions() && !Thread.currentThread().isVirtual()) {
            Thread.startVirtualThread(() -> follow(failed)); // event loops do not run the program's code
        } else {
            follow(failed);
        }
    }

    private void leaveNode() {
        node.balancing().stopsWaiting(this);
        node.suspects().ended(this);
    }

    private void follow(FailedAttempt failed) {
        try {
            failed.follow();
        } catch (RuntimeException | Error e) {
            broke(e);
        }
    }

    /// Ends the call because this node has failed between two attempts, where nothing else would end it.
    void broke(Throwable thrown) {
        ErrorGuard.untilMemory(() -> fail(new Failure.Threw(ThrowableData.of(thrown), node.id())));
    }

    void expire() {
        if (isDone()) {
            return;
        }
        @Nullable Object at = target();
        Phase phase = phaseAt(at);
        if (fail(new Failure.TimedOut(phase, timeout()))) {
            if (at instanceof LocalExecution here) {
                here.expire();
            } else {
                stopAt(at);
            }
        }
    }

    @Override
    public void cancel() {
        @Nullable LocalExecution here = requestCancel();
        if (here != null) {
            here.cancel();
        }
    }

    /// Cancels the call, unless it runs on this node.
    ///
    /// @return the execution on this node, which the caller of this method must cancel; or null
    @Nullable
    LocalExecution requestCancel() {
        if (isDone() || cancelRequested) {
            return null;
        }
        cancelRequested = true;
        @Nullable Object at = target();
        if (at == null) {
            failCancelled();
        } else if (at instanceof LocalExecution here) {
            return here;
        } else {
            stopAt(at);
        }
        return null;
    }

    @Override
    void ended() {
        tellEnd();
        if (detached) {
            warnIfFailed();
        }
        if (!isUnwritten()) { // else the link still counts it, until its turn to be written
            forgetTarget();
        }
        node.dispatcher().leavePending(this);
        if (parent != null) {
            parent.family().remove(this);
        }
        releaseArguments();
        @Nullable SpawnExtras more = extras;
        if (more != null) {
            leaveNode();
            more.leaveDomain();
            more.release();
            if (more.checkpoint != null) {
                more.checkpoint = null;
                forgetCheckpoint();
            }
        }
        countEnd();
    }

    final void countEnd() {
        node.dispatcher().open().end();
    }

    void releaseArguments() {
        @Nullable EncodedArguments arguments = encoded;
        if (arguments != null) {
            encoded = null;
            arguments.release();
        }
    }

    private void warnIfFailed() {
        @Nullable Failure failure = failureNow();
        // A node that refuses the call as a repetition has it, and logs its failure itself.
        if (failure != null
                && !known().handedOver
                && !(known().onlyNode != null && failure.code().equals("HYP-CALL-009"))) {
            DetachedFailures.warn(node.id(), call().function(), id(), call().name(), failure);
        }
    }

    // ---- reports of the callee

    void progressed(Progress progress) {
        extras().progress = progress;
        tellProgress();
    }

    /// Keeps a checkpoint of the current attempt.
    ///
    /// @param source the target of the attempt that made it; if it is not the current one, the checkpoint
    ///     is ignored
    @SuppressWarnings("ReferenceEquality") // identity is meant
    void checkpointed(Checkpoint checkpoint, Object source) {
        if (target() == source && !isDone()) {
            extras().checkpoint = checkpoint;
            node.checkpointSink().keep(id(), call(), checkpoint.asBuffer());
            @Nullable Listeners listeners = node.events().listeners();
            if (listeners != null) {
                listeners.occurred(new RuntimeEvent.CheckpointKept(node.id(), id(), checkpoint.size()));
            }
            if (isDone()) { // it ended meanwhile, so the sink must forget this one too
                forgetCheckpoint();
            }
        }
    }

    /// Lets the sink forget the checkpoint of the call. If the end of the node has cut the call off, the
    /// checkpoint stays, so that a program can resume the call.
    private void forgetCheckpoint() {
        if (!node.departure().isCutOff() || outcomeNow() instanceof Success) {
            node.checkpointSink().forget(id());
        }
    }

    /// Continues from the state that another task has saved, as if an earlier attempt of this call had saved it.
    private void resume(Object state) {
        Checkpoint checkpoint = Checkpoint.of(call().function(), state, origin().values());
        extras().checkpoint = checkpoint;
        node.checkpointSink().keep(id(), call(), checkpoint.asBuffer());
    }

    /// The checkpoint of earlier attempts, for one that runs on this node.
    @Nullable
    Checkpoint restored() {
        return known().restored;
    }

    boolean isDetached() {
        return detached;
    }

    /// The task that has spawned it.
    Optional<TaskId> parent() {
        return Optional.ofNullable(parent == null ? known().detachedFrom : parent.id());
    }

    @Nullable
    Execution parentExecution() {
        return parent;
    }

    /// The priority of the call, or that of its parent if it has none of its own.
    int priority() {
        int own = call().options().priority();
        return own != 0 ? own : known().inheritedPriority;
    }

    /// The size of the checkpoint from which the next attempt would continue.
    Optional<Integer> checkpointBytes() {
        return known().checkpointBytes();
    }

    /// The data that operators see on this node.
    SpawnDetails details() {
        return new SpawnDetails(
                id(),
                call().function().name(),
                targetNode(),
                known().attempts(call().options().retry().attempts()),
                parent(),
                checkpointBytes());
    }

    private Optional<NodeId> targetNode() {
        return switch (target()) {
            case CallerLink link -> Optional.of(link.peerId());
            case LocalExecution _ -> Optional.of(node.id());
            case null, default -> Optional.empty();
        };
    }

    /// The reason why the call is between two attempts, if it is.
    Optional<String> placing() {
        return known().waitsFor();
    }

    /// How long the call has been between two attempts.
    long pendingMillis() {
        return CoarseClock.between(known().pendingSinceMillis, node.clock().millis());
    }

    /// The identities on whose behalf the call is made: those of the task that spawns it, even if the call is
    /// detached from that task.
    Callers callers() {
        @Nullable Callers own = known().callers;
        return own != null
                ? own
                : parent == null ? Callers.NONE : parent.family().callers(parent);
    }

    @Override
    public Progress progress() {
        return known().progress;
    }

    @Override
    public TaskId id() {
        return new TaskId(node.hello().incarnation(), sequence);
    }

    long sequence() {
        return sequence;
    }

    Duration timeout() {
        return known().timeout;
    }

    @Override
    public String toString() {
        @Nullable Checkpoint checkpoint = known().checkpoint;
        return "task " + id() + " " + call().function().name() + " (" + describeState()
                + (checkpoint == null ? ")" : ", checkpoint of " + checkpoint.size() + " bytes)");
    }
}
