package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.CheckpointFrame;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ProgressFrame;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireException;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame.RetainedBody;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A call that another node spawned. When it has ended, the same object is the frame that carries its outcome.
final class RemoteExecution extends Execution implements OutgoingFrame, IdRing.Entry {
    /// The length of strings that fit into any frame.
    private static final int SHORT_CHARS_MAX = 1_000;

    private final CalleeSession session;
    private final FunctionDescriptor<?, ?> function;
    private final long deadlineNanos;
    private final long callId;
    private final long sequence;
    private final SpawnOptions options;

    /// The arguments, or a [RetainedBody] that must still be decoded.
    private @Nullable Object arguments;
    /// The credit that the frame used. It is given back when the call starts or ends.
    private int credit;
    /// The memory of a large call. It is held until the outcome is sent, as results are often as large.
    private CallMemory.@Nullable Share share;

    private @Nullable Future<?> deadlineTimer;
    /// The result, or an [OutgoingBody] that contains it in encoded form. No function can return an object of
    /// that class.
    private @Nullable Object result;

    private @Nullable Failure failure;
    private volatile Progress progress = Progress.NONE;
    private volatile boolean progressUnsent;
    /// The checkpoint from which the call started, and those that it has sent since; null for calls
    /// without checkpoints.
    private volatile @Nullable CheckpointFrame checkpoints;

    @SuppressWarnings("ReferenceEquality") // the constant is meant
    RemoteExecution(
            CalleeSession session,
            Unit unit,
            FunctionDescriptor<?, ?> function,
            long callId,
            long sequence,
            SpawnOptions options,
            Object arguments,
            int credit) {
        super(session.node(), unit);
        this.session = session;
        this.function = function;
        this.deadlineNanos = options.timeoutNanos() == 0 ? 0 : deadline(options.timeoutNanos());
        this.callId = callId;
        this.sequence = sequence;
        this.options = options;
        this.arguments = arguments;
        this.credit = credit;
        if (options.checkpoint() != null) {
            this.checkpoints = new CheckpointFrame(session.connection(), callId, options.checkpoint());
        }
        if (options.demands() != Demands.NONE) {
            family().demands(options.demands());
        }
    }

    private static long deadline(long timeoutNanos) {
        long at = System.nanoTime() + Math.min(timeoutNanos, Long.MAX_VALUE / 2);
        return at == 0 ? 1 : at;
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
    long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    Object takeArguments() {
        giveCreditBack();
        Object taken = arguments;
        arguments = null;
        if (taken instanceof RetainedBody retained) {
            try (retained) {
                return function.readArguments(unit.reader(retained.reader()));
            } catch (RuntimeException | Error e) {
                throw new CallRefusedException(OutcomeFrame.unreadable(function, e));
            }
        }
        if (taken == null) {
            throw new IllegalStateException("the arguments of " + id() + " were taken before");
        }
        return taken;
    }

    /// Takes over the memory that was reserved for the call, before the call is admitted.
    void holds(CallMemory.@Nullable Share reserved) {
        share = reserved;
    }

    private void dropArguments() {
        giveCreditBack();
        if (arguments instanceof RetainedBody retained) {
            arguments = null;
            retained.close();
        }
    }

    private void giveCreditBack() {
        int giving = credit;
        if (giving != 0) {
            credit = 0;
            session.connection().consumed(giving);
        }
    }

    @Override
    @Nullable
    Failure succeeded(@Nullable Object value) {
        dropArguments(); // a call that gets the result of another has not taken them
        if (InlineValues.writesResult(function, unit.valuesFor(session.agreed()))
                && (isSurelyEncodable(value) || !isWatched())) {
            result = value;
        } else {
            OutgoingBody encoded = session.connection().newBody();
            try {
                OutcomeFrame.writeResult(function, value, unit.writer(encoded, session.agreed()));
                result = encoded;
            } catch (OutOfMemoryError e) {
                encoded.close();
                failure = failureOf(e); // another node may have the memory
            } catch (RuntimeException | Error e) {
                encoded.close();
                failure = OutcomeFrame.unencodable(function, e);
            }
        }
        recordEnd(failure);
        session.connection().send(this);
        if (manyFollow) {
            session.flushSoon();
        }
        return failure;
    }

    /// Whether this node also observes the outcome. If so, the result is encoded before the outcome is reported,
    /// because code of the result's class may throw an exception.
    private boolean isWatched() {
        return isObserved() || CallRecorder.isOn();
    }

    private static boolean isSurelyEncodable(@Nullable Object value) {
        return value == null
                || value instanceof Number
                || value instanceof Boolean
                || (value instanceof String text && text.length() <= SHORT_CHARS_MAX);
    }

    @Override
    void failed(Failure why) {
        dropArguments();
        if (!why.mayHaveRun()) {
            session.forgetTask(sequence);
        }
        @Nullable CheckpointFrame made = checkpoints;
        if (made != null) {
            made.flush(); // another attempt may need it
        }
        if (why instanceof Failure.Moved) {
            node.executions().moved();
        }
        failure = why;
        recordEnd(why);
        if (detached() && why.mayHaveRun() && !(why instanceof Failure.Moved)) {
            session.sentFailures().add(this, why); // first: the session may close after the next check
        }
        if (session.isClosed() || (why.mayHaveRun() && !session.knows(Features.ORPHANS))) {
            warnIfDetached(why); // its caller is gone, or is older and does not
        }
        session.connection().send(this);
    }

    @Override
    public void writeTo(FrameWriter out) {
        if (share != null) {
            out.whenSent(share::release);
        }
        @Nullable Failure why = failure;
        if (why != null) {
            OutcomeFrame.writeFailure(callId, why, session.knows(Features.KINDS), out);
            if (why instanceof Failure.Threw threw && session.knows(Features.KINDS) && session.knows(Features.FIELDS)) {
                ThrownFields.write(threw.thrown(), out);
            } else if (why instanceof Failure.Rejected && !idempotencyKey().isEmpty()) {
                out.writeBoolean(true); // it fits later, and must not run on another node
            }
            return;
        }
        out.begin(FrameType.OUTCOME, OutcomeFrame.SUCCESS, callId);
        if (result instanceof OutgoingBody encoded) {
            result = null;
            out.append(encoded);
            encoded.close();
        } else {
            OutcomeFrame.writeResult(function, result, unit.writer(out, session.agreed()));
        }
    }

    @Override
    public int queuedBytes() {
        return result instanceof OutgoingBody encoded ? encoded.size() : 0;
    }

    /// The small results of a batch of short calls share their writes.
    @Override
    public boolean mayWait() {
        return manyFollow && failure == null && queuedBytes() <= SHORT_CHARS_MAX;
    }

    @Override
    public void dropped(CloseReason reason) {
        if (share != null) {
            share.release();
        }
        if (result instanceof OutgoingBody encoded) {
            result = null;
            encoded.close();
        }
        @Nullable Failure unsent = failure;
        if (reason.kind() == CloseReason.Kind.UNENCODABLE && !(unsent instanceof Failure.Incompatible)) {
            failure = OutcomeFrame.unencodable(function, new WireException(reason.message()));
            session.connection().send(this);
        } else if (unsent != null) {
            warnIfDetached(unsent);
        }
    }

    void warnIfDetached(Failure why) {
        if (detached() && (why.mayHaveRun() || !session.orphans().isCallerBack()) && (setBits(WARNED) & WARNED) == 0) {
            DetachedFailures.warn(node.id(), function, id(), name(), why);
        }
    }

    @Override
    void forget() {
        if (deadlineTimer != null) {
            deadlineTimer.cancel(false);
        }
        session.ended(this);
        leaveUnit();
    }

    /// Starts a timer for the deadline on this node too, because the caller may be unreachable by then. Called
    /// before the call is admitted.
    void startDeadline() {
        if (deadlineNanos != 0) {
            deadlineTimer = node.timers().afterNanos(deadlineNanos - System.nanoTime(), this::expire);
        }
    }

    /// Ends a call that was cancelled before it was admitted.
    void cancelUnstarted() {
        refuse(new Failure.Cancelled(false, false));
    }

    // ---- the exchange with the caller before the start

    /// Reports to the caller that the call is about to start. It starts when PROCEED arrives.
    ///
    /// A call that must not start is ended by another thread: its slot goes to the next call, which may have to end
    /// too, and this thread would nest once for each call of the queue.
    void askToProceed() {
        setBits(AWAITING_PROCEED);
        boolean isOrphan = session.isClosed() && !has(ADOPTED); // read once: the session may close meanwhile
        if (isOrphan && detached() && !isStopping()) {
            Thread.startVirtualThread(() -> session.orphans().add(this));
            return;
        }
        if (isStopping() || isOrphan) {
            Thread.startVirtualThread(this::withdraw); // it may have been asked to stop before it waited for anything
            return;
        }
        @Nullable Failure refusal = refusalToStart();
        if (refusal != null) { // it left the queue just before the waiting calls were given back
            Thread.startVirtualThread(() -> giveBack(refusal));
            return;
        }
        if (has(ADOPTED)) {
            proceed();
        } else {
            session.connection().send(new ControlFrame(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, callId));
        }
    }

    @Override
    @Nullable
    Failure refusalToStart() {
        if (has(TAKEN_BACK) && !has(ADOPTED)) {
            return takenBack();
        }
        // Nobody could take an adopted call back from a draining node.
        return has(ADOPTED) ? node.fencing().refusal(function, false) : node.refusalToStart(function, false);
    }

    /// Returns the call to its caller, now or when it reaches its next queue.
    void takeBack() {
        setBits(TAKEN_BACK);
        boolean unusedGiven = giveBack(takenBack());
    }

    private Failure takenBack() {
        return new Failure.NotStarted("it waited at " + node.id() + ", and another node has room");
    }

    /// Starts the call, because the caller has recorded the start.
    void proceed() {
        if (take(AWAITING_PROCEED)) {
            setBits(START_TOLD);
            node.executions().startThread(this);
        } else if (has(AWAITS_PROCESSOR)) {
            setBits(START_TOLD);
            node.executions().processors().consented(this);
        }
    }

    @Override
    Ticket.Terms terms() {
        return new Ticket.Terms(session, priority(), sequence, declaredProcessors(), false);
    }

    @Override
    void reportWaitForProcessor() {
        if (session.knows(Features.PROCESSORS) && !session.isClosed()) {
            setBits(WAIT_TOLD);
            session.connection()
                    .send(new ControlFrame(FrameType.QUEUED, ControlFlags.QUEUED_FOR_PROCESSOR, callId, true));
        } else {
            clearBits(WAIT_TOLD);
        }
    }

    @Override
    boolean keepsSlot() {
        return !session.knows(Features.PROCESSORS);
    }

    @Override
    void reportWaitForSlot() {
        if (!session.isClosed()) {
            session.queued(this, ControlFlags.QUEUED_AGAIN);
        } else if (detached()) {
            setBits(ADOPTED); // its caller took it for started
        }
    }

    @Override
    void askForConsent() {
        if (!has(WAIT_TOLD)) {
            node.executions().processors().consented(this);
        } else if (!session.isClosed()) {
            session.connection()
                    .send(new ControlFrame(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, callId, true));
        } else if (detached()) { // the end of the session cancels the others
            session.orphans().add(this);
        }
    }

    /// Reports the start of the call to its caller, unless the call ends very soon. Called periodically.
    void tellRunning() {
        if (isStarted() && !has(ENDED | START_TOLD) && (setBits(SEEN_RUNNING) & SEEN_RUNNING) != 0) {
            setBits(START_TOLD);
            session.connection().send(new ControlFrame(FrameType.STARTED, 0, callId));
        }
    }

    /// Sends the progress and the checkpoint that the caller lacks.
    void tellNews() {
        if (progressUnsent && !hasEnded()) {
            progressUnsent = false; // before it is read, so that later progress is sent the next time
            session.connection().send(new ProgressFrame(callId, progress));
        }
        @Nullable CheckpointFrame made = checkpoints;
        if (made != null && !hasEnded() && made.hasUnsent()) {
            Thread.startVirtualThread(made::flush); // it may wait for room in the connection
            session.news().add(this); // until it is sent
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
        return progress;
    }

    @Override
    void keep(Checkpoint checkpoint) {
        @Nullable CheckpointFrame frame = checkpoints;
        if (frame == null) {
            frame = firstCheckpoint();
        }
        frame.offer(checkpoint);
        session.news().add(this);
        if (node.departure().isDraining()) {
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
                && move();
    }

    @Override
    Duration timeout() {
        return Duration.ofNanos(options.timeoutNanos());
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
    TaskDetails details() {
        @Nullable CheckpointFrame frame = checkpoints;
        return details(
                options.detached(),
                Optional.empty(), // only its caller's node knows the parent
                new TaskDetails.Checkpoints(
                        frame != null && frame.restored() != null, frame != null && frame.isMade()));
    }

    @Override
    int priority() {
        return options.priority();
    }

    String idempotencyKey() {
        return options.idempotencyKey();
    }

    @Override
    LogEntries logEntries() {
        return options.logEntries();
    }

    CalleeSession session() {
        return session;
    }

    boolean hasLostCaller() {
        return session.isClosed();
    }

    boolean detached() {
        return options.detached();
    }

    long callId() {
        return callId;
    }

    @Override
    public boolean isUnder(IdRing<?> ring, long id) {
        return callId == id && !has(RELEASED);
    }

    @Override
    public long idIn(IdRing<?> ring) {
        return callId;
    }
}
