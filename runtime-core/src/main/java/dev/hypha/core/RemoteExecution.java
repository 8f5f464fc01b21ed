package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.MissingChild;
import dev.hypha.core.internal.callee.CallMemory;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.code.InlineValues;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.CallKinds;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.CheckpointFrame;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.NestedFrame;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ProgramsFrame;
import dev.hypha.core.internal.frames.ProgressFrame;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.transport.Features;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A call that another node spawned.
final class RemoteExecution extends Execution implements IdRing.Entry {

    private final CalleeSession session;
    private final FunctionDescriptor<?, ?> function;
    private final long deadlineNanos;
    private final long callId;
    private final long sequence;
    private final SpawnOptions options;
    private final Demands demands;

    /// The arguments, or a [RetainedBody] that must still be decoded.
    private @Nullable Object arguments;
    /// The size of its frame.
    final int credit;
    /// The memory of a large call. It is held until the outcome is sent, as results are often as large.
    CallMemory.@Nullable Share share;

    private @Nullable Future<?> deadlineTimer;

    /// Null before the first report, as an initial value would cost each call a fence.
    private volatile @Nullable Progress progress;

    private volatile boolean progressUnsent;
    /// The checkpoint from which the call started, and those that it has sent since; null for calls
    /// without checkpoints.
    private volatile @Nullable CheckpointFrame checkpoints;

    /// Whether the call has lost its caller, and starts without PROCEED.
    volatile boolean adopted;

    /// Whether its caller has sent it again, over another connection.
    volatile boolean replaced;

    /// Whether its caller has taken it back. It may have been between two queues then.
    private volatile boolean takenBack;

    /// Whether it is in the [CallNews].
    volatile boolean hasNews;

    // For the StartConsent. Null at first, as an initial value would cost each call a fence.
    volatile StartConsent.@Nullable Belief believed;
    boolean seenRunning;

    private boolean warned;

    RemoteExecution(
            CalleeSession session,
            Unit unit,
            FunctionDescriptor<?, ?> function,
            long callId,
            long sequence,
            SpawnOptions options,
            Object arguments,
            int credit) {
        super(session.owner().host(), unit, true);
        this.session = session;
        this.function = function;
        this.deadlineNanos = options.timeoutNanos() == 0
                ? 0
                : TimeLimit.of(Duration.ofNanos(options.timeoutNanos())).untilNanos();
        this.callId = callId;
        this.sequence = sequence;
        this.options = options;
        this.demands = function instanceof ProcessFunction<?, ?> inChild
                ? options.demands().withChildOf(inChild.owner())
                : options.demands();
        this.arguments = arguments;
        this.credit = credit;
        if (options.checkpoint() != null) {
            this.checkpoints = new CheckpointFrame(session.connection(), callId, options.checkpoint());
        }
    }

    @Override
    public FunctionDescriptor<?, ?> function() {
        return function;
    }

    @Override
    public Callers callers() {
        return options.callers();
    }

    @Override
    long sequence() {
        return sequence;
    }

    @Override
    long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    Object takeArguments() {
        int held = state().release(CalleeState.ARGUMENTS | CalleeState.CREDIT);
        freeFrame(held & CalleeState.CREDIT);
        if ((held & CalleeState.ARGUMENTS) == 0) {
            throw new IllegalStateException(id() + " was abandoned before it had its arguments");
        }
        Object taken = Objects.requireNonNull(arguments);
        arguments = null;
        if (taken instanceof RetainedBody retained) {
            try (retained) {
                return function.readArguments(unit.reader(retained.reader()));
            } catch (RuntimeException | Error e) {
                throw new CallRefusedException(OutcomeFrame.unreadable(function, e));
            }
        }

        return taken;
    }

    @Override
    void freeFrame(int what) {
        if ((what & CalleeState.CREDIT) != 0) {
            session.connection().consumed(credit);
        }
        if ((what & CalleeState.ARGUMENTS) != 0 && arguments instanceof RetainedBody retained) {
            arguments = null;
            retained.close();
        }
    }

    @Override
    @Nullable
    Failure succeeded(@Nullable Object value) {
        OutgoingOutcome outcome = new OutgoingOutcome(this, null);
        @Nullable Failure failure = outcome.setResult(value);
        Endings.record(this, failure);
        session.managed().sendWithoutWaiting(outcome);
        if (manyFollow) {
            session.flushSoon();
        }
        return failure;
    }

    @Override
    void failed(Failure why) {
        if (!MissingChild.mayHaveRun(why, id()) && !replaced) {
            session.forgetTask(sequence);
        }
        @Nullable CheckpointFrame made = checkpoints;
        if (made != null) {
            made.flush(); // another attempt may need it
        }
        if (why instanceof Failure.Moved) {
            session.owner().moved();
        }
        Endings.record(this, why);
        if (detached()
                && (why.mayHaveRun() || !takenBack)
                && !(why instanceof Failure.Moved || why instanceof Failure.Rejected)) {
            session.sentFailures().add(this, why); // first: the session may close after the next check
        }
        if (session.isClosed() || (why.mayHaveRun() && !session.knows(Features.ORPHANS))) {
            warnIfDetached(why); // its caller is gone, or is older and does not
        }
        session.managed().sendWithoutWaiting(new OutgoingOutcome(this, why));
    }

    synchronized void warnIfDetached(Failure why) {
        if (detached()
                && !warned
                && !replaced
                && (why.mayHaveRun() || !session.orphans().isCallerBack())) {
            warned = true;
            DetachedFailures.warn(node(), function, id(), name(), why);
        }
    }

    @Override
    void reportNested(Children children) {
        if (session.knows(Features.NESTED_AND_BACKLOG)) {
            session.managed().sendWithoutWaiting(new NestedFrame(callId, true));
            children.whenSettled(() -> session.managed().sendWithoutWaiting(new NestedFrame(callId, false)));
        }
    }

    @Override
    void reportPrograms(Map<String, Long> hashes) {
        if (session.knows(Features.PROGRAMS)) {
            session.managed().sendWithoutWaiting(new ProgramsFrame(callId, hashes));
        }
    }

    @Override
    boolean canReportAtOnce() {
        ManagedConnection.Flow flow = session.managed().flow();
        return flow.queued() < flow.queuedMax() && familyOrNull() == null && key().isEmpty() && writesResultInline();
    }

    /// Whether the result is cheap enough to encode on the thread that writes.
    boolean writesResultInline() {
        return InlineValues.writesResult(function, unit.valuesFor(session.agreed()));
    }

    @Override
    void awaitRoom() {
        if (!(Thread.currentThread() instanceof PooledThread)) { // which has found room, and may have its next call
            session.managed().awaitRoom();
        }
    }

    @Override
    void forget() {
        if (deadlineTimer != null) {
            deadlineTimer.cancel(false);
        }
        session.ended(this);
    }

    /// Starts a timer for the deadline on this node too, because the caller may be unreachable by then. Called
    /// before the call is admitted.
    void startDeadline() {
        if (deadlineNanos != 0) {
            deadlineTimer = host.node().timers().afterNanos(deadlineNanos - System.nanoTime(), this::expire);
        }
    }

    // ---- the exchange with the caller before the start

    @Override
    @Nullable
    Failure refusalToStart() {
        if (takenBack && !adopted) {
            return takenBack();
        }
        // Nobody could take an adopted call back from a draining node.
        return adopted
                ? host.node().status().fenceRefusal(function, false)
                : host.node().refusalToStart(function, false);
    }

    /// Returns the call to its caller, now or when it reaches its next queue.
    void takeBack() {
        takenBack = true;
        session.owner().admission().giveBack(this, takenBack());
    }

    boolean isTakenBack() {
        return takenBack;
    }

    private Failure takenBack() {
        return new Failure.NotStarted("it waited at " + node() + ", and another node has room");
    }

    @Override
    Caller queuedBy() {
        return adopted ? session.owner().queue().own : session.consent.caller;
    }

    @Override
    TreePlace place() {
        @Nullable TreePlace sent = options.place();
        if (sent != null) {
            return sent;
        }
        TreePlace ofRoots = session.consent.caller.ofRoots;
        return isNested() && !session.knows(Features.TREES)
                ? new TreePlace(ofRoots.rootCaller(), TreePlace.UNKNOWN_DEPTH)
                : ofRoots;
    }

    /// The id that a BACKLOG frame has for it.
    long kind() {
        return CallKinds.of(function.id(), priority(), demands, isNested(), options.place());
    }

    StartConsent.Belief belief() {
        return Objects.requireNonNullElse(believed, StartConsent.Belief.SENT);
    }

    /// Whether its caller may take it for queued, so that it must not start without PROCEED.
    boolean awaitsConsent() {
        StartConsent.Belief now = belief();
        return !adopted && (now == StartConsent.Belief.QUEUED || now == StartConsent.Belief.ASKED);
    }

    /// Sends the progress and the checkpoint that the caller lacks.
    void tellNews() {
        if (progressUnsent && !hasEnded()) {
            progressUnsent = false; // before it is read, so that later progress is sent the next time
            session.connection().send(new ProgressFrame(callId, progress()));
        }
        @Nullable CheckpointFrame made = checkpoints;
        if (made != null && !hasEnded()) {
            made.flush();
        }
    }

    // ---- context and table

    @Override
    public void report(Progress reported) {
        progress = reported;
        progressUnsent = true;
        session.news().add(this);
    }

    @Override
    Progress progress() {
        return Objects.requireNonNullElse(progress, Progress.NONE);
    }

    @Override
    void keep(Checkpoint checkpoint) {
        @Nullable CheckpointFrame frame = checkpoints;
        if (frame == null) {
            frame = firstCheckpoint();
        }
        frame.offer(checkpoint);
        session.news().add(this);
        if (host.node().status().isDraining()) {
            boolean unusedMoved = moveIfPossible();
        }
    }

    private synchronized CheckpointFrame firstCheckpoint() {
        @Nullable CheckpointFrame frame = checkpoints;
        if (frame == null) {
            frame = new CheckpointFrame(session.connection(), callId, null);
            checkpoints = frame;
        }
        return frame;
    }

    @Override
    @Nullable
    Checkpoint kept() {
        @Nullable CheckpointFrame frame = checkpoints;
        return frame == null ? null : frame.restored();
    }

    /// Lets another node continue from the checkpoint, if the call has made one and is idempotent.
    ///
    /// @return whether the call was asked to stop for this
    boolean moveIfPossible() {
        @Nullable CheckpointFrame frame = checkpoints;
        return frame != null
                && frame.isMade()
                && function.traits().idempotent()
                && isStarted()
                && !session.isClosed()
                && Stops.stop(this, Reason.MOVED);
    }

    @Override
    Duration timeout() {
        return Duration.ofNanos(options.timeoutNanos());
    }

    @Override
    Optional<Duration> timeLimit() {
        return options.timeLimitNanos() == 0
                ? function.declaredOptions().timeLimit()
                : Optional.of(Duration.ofNanos(options.timeLimitNanos()));
    }

    @Override
    public TaskId id() {
        return new TaskId(session.connection().peer().hello().incarnation(), sequence);
    }

    @Override
    public Optional<String> name() {
        return Optional.ofNullable(options.name());
    }

    @Override
    public int attempt() {
        return options.attempt();
    }

    @Override
    public NodeId caller() {
        return session.connection().peer().hello().node();
    }

    @Override
    boolean hasCheckpoint() {
        @Nullable CheckpointFrame frame = checkpoints;
        return frame != null && frame.isMade();
    }

    @Override
    int priority() {
        return options.priority();
    }

    @Override
    String key() {
        return options.idempotencyKey();
    }

    @Override
    Demands demands() {
        return demands;
    }

    @Override
    CallerContext callerContext() {
        return options.callerContext();
    }

    @Override
    boolean isNested() {
        return !session.isDirect(options.callers());
    }

    @Override
    FileCarrier.CalleeEnd fileEnd() {
        return session.files.end();
    }

    CalleeSession session() {
        return session;
    }

    @Override
    boolean hasLostCaller() {
        return session.isClosed();
    }

    @Override
    boolean detached() {
        return options.detached();
    }

    long callId() {
        return callId;
    }

    @Override
    public boolean isUnder(IdRing<?> ring, long id) {
        return callId == id && state().holds(CalleeState.ENTRY);
    }

    @Override
    public long idIn(IdRing<?> ring) {
        return callId;
    }
}
