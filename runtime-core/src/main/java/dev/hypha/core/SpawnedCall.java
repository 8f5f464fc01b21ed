package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Outcome.Failed;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.MissingChild;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.caller.CallerState.Event;
import dev.hypha.core.internal.caller.CallerState.Phase;
import dev.hypha.core.internal.caller.EncodedArguments;
import dev.hypha.core.internal.caller.SpawnContext;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.core.internal.inspection.SpawnObserver;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.support.Fields;
import dev.hypha.placement.internal.SpreadCounts;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.TimedCall;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.internal.ManagedConnection;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that this node has spawned: applies events to its [CallerState], and does what follows from them. The
/// [Dispatcher] places its attempts, and a [FailedAttempt] decides what comes after one.
///
/// One object is the handle, the frame that is sent, and the entry in the link's table, so that a call allocates
/// little else. A separate object for the outcome makes empty local calls about 4 % slower.
sealed class SpawnedCall<R> extends ChildCall<R>
        implements ManagedConnection.Movable, IdRing.Entry, SpreadCounts.Holder, TimedCall permits HostedCall {
    static final Failure CANCELLED = new Failure.Cancelled(false, false);

    private static final VarHandle STATE = Fields.handle(MethodHandles.lookup(), "state", long.class);

    final Dispatcher dispatcher;
    private final long sequence;
    private final @Nullable Execution parent;
    private final boolean detached;
    private volatile long state;

    /// The [CallerLink] or [LocalExecution] of the current attempt. Like [#callId], it is written before the event
    /// that makes it valid.
    private @Nullable Object target;

    private long callId;
    private volatile @Nullable SpawnExtras extras;

    /// Set if the arguments can change and have been sent, until the call ends.
    volatile @Nullable EncodedArguments encoded;

    /// Set before any other object knows the call.
    SpawnObserver observer = SpawnObserver.NONE;

    SpawnedCall(Call<R> call, Dispatcher dispatcher, long sequence, @Nullable Execution parent, boolean detached) {
        super(Unit.keptInOwn(call));
        this.dispatcher = dispatcher;
        this.sequence = sequence;
        this.parent = detached ? null : parent; // else a task that detaches its successor would keep all before it
        this.detached = detached;
        inherit(parent);
    }

    private void inherit(@Nullable Execution from) {
        CallerContext context = node().contextFor(call(), from == null ? CallerContext.NONE : from.callerContext());
        @Nullable Callers callers = from == null ? null : from.family().callers(from);
        @Nullable TreePlace place = from == null ? null : from.family().placeOfChildren(from);
        int priority = from == null || call().hasPriority() ? 0 : from.priority();
        if (from != null && place != null && detached) {
            extras().spawnedIn(new SpawnContext(callers, from.id(), place.ofDetached(), 0, context));
        } else if (priority != 0 || !context.isEmpty()) {
            extras().spawnedIn(new SpawnContext(null, null, null, priority, context));
        }
    }

    // ---- applying events

    /// Applies an event to the attempt at a target, unless another attempt has replaced that one.
    ///
    /// @return whether it has won
    boolean wins(Event event, Object source) {
        return applyAt(source, event) != CallerState.REFUSED;
    }

    private long applyAt(Object source, Event event) {
        int attempt = CallerState.attempt(state); // first, so that the target is not older than the number
        return source.equals(target) ? apply(attempt, event, null) : CallerState.REFUSED;
    }

    private long apply(Event event, @Nullable Failure failure) {
        return apply(CallerState.ANY_ATTEMPT, event, failure);
    }

    /// Changes the state. No other method does.
    ///
    /// @param failure the outcome if the event ends the call
    /// @return the state before the event, or [CallerState#REFUSED]
    private long apply(int attempt, Event event, @Nullable Failure failure) {
        while (true) {
            long before = state;
            @Nullable Object at = target;
            long after = CallerState.next(before, attempt, event);
            if (after == CallerState.REFUSED) {
                return after;
            }
            // Made first: without memory for it, nobody else could end the call any more.
            @Nullable
            Failed<R> outcome = failure != null && CallerState.hasEnded(after) && !CallerState.hasEnded(before)
                    ? new Failed<>(call(), known().history().outcome(event, before, failure, timeout()))
                    : null;
            if (!observer.equals(SpawnObserver.NONE) && CallerState.mayRun(after) && !CallerState.mayRun(before)) {
                observer.starts(); // first, so that whoever sees the state has its time
            }
            if (STATE.compareAndSet(this, before, after)) {
                if (outcome != null) {
                    if (decidesOutcome()) {
                        recordFailure(outcome.failure(), at); // first, so that whoever sees the outcome finds it
                    }
                    publish(outcome);
                }
                if (CallerState.phase(after) == Phase.OVER) {
                    leave(at, before, after);
                }
                return before;
            }
        }
    }

    /// Whether its failure is the one that its program gets.
    boolean decidesOutcome() {
        return !known().isHandedOver() && !observer.isSpeculative();
    }

    /// Keeps the failure of the whole call for operators.
    ///
    /// @param at the target of its last attempt
    final void recordFailure(Failure failure, @Nullable Object at) {
        try {
            NodeId last = at instanceof CallerLink link ? link.peerId() : node().id();
            dispatcher.failures().failed(this, attempt(), last, failure);
        } catch (OutOfMemoryError e) {
            // The call must end even so.
        }
    }

    private void leave(@Nullable Object at, long before, long after) {
        if (CallerState.phase(before) == Phase.UNWRITTEN && at instanceof CallerLink link) {
            link.outgoing().notSent(this);
        }
        if (CallerState.isSettled(after)) {
            target = null; // else a handle would keep the thread of its call in memory
            @Nullable SpawnExtras more = extras;
            if (more != null) {
                more.settled();
            }
        }
    }

    // ---- events of an attempt

    /// Places the first attempt.
    void dispatch() {
        dispatcher.dispatch(this);
    }

    /// Ends the wait of a pending call.
    void wake() {
        dispatcher.wake(this);
    }

    /// Gives the current attempt its target.
    ///
    /// @return false if the call has ended
    boolean goesTo(Object next) {
        dispatcher.pending().remove(this);
        target = next;
        return wins(next instanceof CallerLink ? Event.SEND : Event.PLACE_HERE, next);
    }

    /// Whether the attempt may be written, with this id.
    boolean writtenAs(long id, CallerLink link) {
        callId = id;
        return wins(Event.WRITE, link);
    }

    /// Takes the call back from the callee if it waits there, so that it can run on another node.
    ///
    /// @return whether the callee was asked to give it back
    boolean takeBack(CallerLink link) {
        long seen = state;
        long id = callId;
        if (!CallerState.isQueued(seen)
                || !link.equals(target)
                || apply(CallerState.attempt(seen), Event.TAKE_BACK, null) == CallerState.REFUSED) {
            return false;
        }
        link.outgoing().cancel(id, ControlFlags.CANCEL_TAKES_BACK);
        return true;
    }

    /// Handles an attempt that ended without a result.
    void attemptFailed(Failure failure, Object source) {
        long before = applyAt(source, MissingChild.mayHaveRun(failure, id()) ? Event.RUN : Event.NOT_RUN);
        if (before != CallerState.REFUSED && !CallerState.hasEnded(before)) {
            leaveNode();
            new FailedAttempt(this, ThrownFields.decodedBy(origin().results(), failure), source, before).follow();
        }
    }

    private void leaveNode() {
        dispatcher.routing().balancing().stopsWaiting(this);
        dispatcher.routing().suspects().ended(this);
    }

    /// Prepares the call to be placed again, after an attempt is over. A cancelled call ends instead.
    void placeAgain() {
        target = null;
        apply(Event.PLACE_AGAIN, CANCELLED);
    }

    void nestedEnded() {
        apply(Event.NESTED_END, null);
    }

    void progressed(Progress progress) {
        extras().progressed(progress);
        tellProgress();
    }

    /// Records the programs that have made its result, and so also that of its parent.
    void startedPrograms(Map<String, Long> hashes) {
        extras().startedPrograms(hashes);
        if (parent != null) {
            parent.family().addPrograms(hashes);
        }
    }

    @Override
    public Map<String, Long> programs() {
        return known().programs();
    }

    /// Keeps a checkpoint, unless another attempt has replaced the one that has made it.
    void checkpointed(Checkpoint checkpoint, Object source) {
        if (source.equals(target()) && !isDone()) {
            SpawnCheckpoints.keep(this, checkpoint);
        }
    }

    // ---- events that end the call

    void succeed(@Nullable Object sent) {
        @Nullable
        Object value = call().function().declaredOptions().hasFileResult()
                ? dispatcher.files().claim(this, sent)
                : sent;
        long before = apply(Event.END, null);
        if (before != CallerState.REFUSED && !CallerState.hasEnded(before)) {
            publish(value);
        }
    }

    /// Fails a call of which no attempt goes on.
    void fail(Failure failure) {
        apply(Event.END, failure);
    }

    /// Fails the call because no node accepts the current attempt. If an earlier attempt may have run, the call
    /// ends with the failure of that attempt.
    void failUnplaced(Failure refusal) {
        fail(known().history().whenUnplaced(refusal));
    }

    /// Ends the call because this node has failed between two attempts, where nothing else would end it.
    void broke(Throwable thrown) {
        ErrorGuard.untilMemory(() -> fail(new Failure.Threw(ThrowableData.of(thrown), node().id())));
    }

    /// Ends a call that waits for a node, because its own node has closed.
    void nodeClosed() {
        apply(
                Event.CLOSE_NODE,
                known().history().whenUnplaced(new Failure.NotStarted("node " + node().id() + " has closed")));
    }

    void expire() {
        long before = apply(Event.EXPIRE, new Failure.TimedOut(Failure.TimedOut.Phase.PLACING, timeout()));
        @Nullable LocalExecution here = stopAttempt(before, ControlFlags.CANCEL_EXPIRED);
        if (here != null) {
            here.expire();
        }
    }

    @Override
    public void cancel() {
        @Nullable LocalExecution here = requestCancel();
        if (here != null) {
            here.cancel();
        }
    }

    @Override
    @Nullable
    LocalExecution requestCancel() {
        return stopAttempt(apply(Event.CANCEL, CANCELLED), 0);
    }

    /// The call gets no further attempt, so its target and id are still those of that state.
    private @Nullable LocalExecution stopAttempt(long before, int flags) {
        @Nullable Object at = before != CallerState.REFUSED && CallerState.isAtNode(before) ? target : null;
        if (at instanceof CallerLink link) {
            link.outgoing().cancel(callId, flags);
        }
        return at instanceof LocalExecution here ? here : null;
    }

    @Override
    protected void ended() {
        if (!observer.equals(SpawnObserver.NONE)) {
            observer.ended(failureNow());
        }
        if (detached) {
            warnIfFailed();
        }
        if (parent != null) {
            parent.family().children().remove(this);
        }
        SpawnArguments.release(this);
        if (CallsWithFiles.has(this)) {
            dispatcher.files().end(this);
        }
        @Nullable SpawnExtras more = extras;
        if (more != null) {
            if (more.waits().isPending()) {
                dispatcher.routing().destinations().forget(this);
            }
            dispatcher.pending().remove(this);
            leaveNode();
            more.leaveDomain();
            more.release();
            if (more.checkpoint() != null) {
                SpawnCheckpoints.forget(this);
            }
        }
        dispatcher.open().end();
    }

    /// Logs the outcome of a detached call on the node that has spawned it, unless its callee does that.
    private void warnIfFailed() {
        @Nullable Failure failure = failureNow();
        SpawnExtras more = known();
        // A node that refuses the call as a repetition has it, and logs its failure itself.
        if (failure != null
                && !more.isHandedOver()
                && !(more.history().isResent() && failure.code().equals("HYP-CALL-009"))) {
            DetachedFailures.warn(node().id(), call().function(), id(), call().name(), failure);
        }
    }

    @Override
    public void whenSettled(Runnable action) {
        extras().whenSettled(action);
        if (isSettled()) {
            extras().settled();
        }
    }

    // ---- the frame, and entries of tables

    @Override
    public void writeTo(FrameWriter out) {
        if (target() instanceof CallerLink link) {
            link.outgoing().write(this, out);
        }
    }

    @Override
    public void dropped(CloseReason reason) {
        if (target() instanceof CallerLink link) {
            link.outgoing().dropped(this, reason);
        }
    }

    @Override
    public int queuedBytes() {
        @Nullable EncodedArguments arguments = encoded;
        return arguments == null ? 0 : arguments.size();
    }

    @Override
    public int expectedBytes() {
        return encoded == null && target() instanceof CallerLink link
                ? link.outgoing().lateSizes.expected(call().function().id())
                : queuedBytes();
    }

    @Override
    public boolean isUnder(IdRing<?> ring, long id) {
        return CallerState.isAtNode(state)
                && callId == id
                && target instanceof CallerLink link
                && link.outgoing().calls().equals(ring);
    }

    @Override
    public long idIn(IdRing<?> ring) {
        return callId;
    }

    @Override
    public void hold(SpreadCounts.Ticket ticket) {
        extras().enterDomain(ticket);
        if (isDone()) {
            ticket.giveBack(); // it may have ended before the ticket was set
        }
    }

    // ---- reading

    /// The node that has spawned the call.
    final NodeBase node() {
        return dispatcher.node();
    }

    long state() {
        return state;
    }

    /// Where the current attempt is; null between two attempts.
    @Nullable
    Object target() {
        Phase phase = CallerState.phase(state);
        return phase == Phase.PLACING || phase == Phase.OVER ? null : target;
    }

    /// Whether the call has certainly not started at its callee.
    boolean isQueuedThere() {
        return CallerState.isQueued(state);
    }

    @Override
    public boolean waitsInQueue() {
        return target() instanceof LocalExecution here ? here.state().waitsFor(Wait.QUEUE) : isQueuedThere();
    }

    @Override
    public boolean waitsToStart() {
        return !CallerState.mayRun(state);
    }

    @Override
    public long nanosSinceStart() {
        return observer.nanosSinceStart();
    }

    boolean isCancelRequested() {
        return CallerState.isCancelled(state);
    }

    @Override
    public boolean isSettled() {
        return CallerState.isSettled(state);
    }

    /// The position of the current attempt in a trace.
    @Nullable
    TraceContext trace() {
        return observer.trace();
    }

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

    /// The unit whose code has made the call, and whose codec therefore encodes it.
    Unit origin() {
        return node().units().of(call().function());
    }

    /// Whether the function says that it is idempotent, or the deployment of its unit does.
    boolean isIdempotent() {
        FunctionDescriptor<?, R> function = call().function();
        return function.traits().idempotent()
                || call().unit()
                        .filter(version ->
                                dispatcher.routing().destinations().units().isIdempotent(version, function.id()))
                        .isPresent();
    }

    /// Whether another attempt may follow one that has run on this node.
    boolean mayRunAgain() {
        return isIdempotent();
    }

    boolean hasKey() {
        return call().options().idempotencyKey().isPresent();
    }

    /// The number of the current attempt, from 1.
    int attempt() {
        return known().history().attempt();
    }

    boolean isDetached() {
        return detached;
    }

    /// Its run, if a library has stored the call.
    @Nullable
    StoredRun storedRun() {
        return null;
    }

    /// The task that has spawned it.
    Optional<TaskId> parent() {
        return Optional.ofNullable(parent == null ? known().context().detachedFrom() : parent.id());
    }

    @Nullable
    Execution parentExecution() {
        return parent;
    }

    /// Where it stands in its tree; null if this node's program has spawned it.
    @Nullable
    TreePlace place() {
        return parent == null ? known().context().place() : parent.family().placeOfChildren(parent);
    }

    /// The priority of the call, or that of its parent if it has none of its own.
    int priority() {
        int own = call().options().priority();
        return own != 0 ? own : known().context().priority();
    }

    /// The identities on whose behalf the call is made: those of the task that spawns it, even if the call is
    /// detached from that task.
    Callers callers() {
        @Nullable Callers own = known().context().callers();
        return own != null
                ? own
                : parent == null ? Callers.NONE : parent.family().callers(parent);
    }

    /// Makes the call one for the owner of some work too. Called before it is dispatched.
    void actForOwner(List<Identity> owner) {
        Callers before = callers();
        Callers all = node().guard().forOwner(owner, before, call().function().name());
        if (!all.equals(before)) {
            extras().actFor(all);
        }
    }

    @Override
    public Progress progress() {
        return known().progress();
    }

    @Override
    public TaskId id() {
        return new TaskId(node().hello().incarnation(), sequence);
    }

    long sequence() {
        return sequence;
    }

    Duration timeout() {
        return known().timeout();
    }

    @Override
    public String toString() {
        @Nullable Checkpoint checkpoint = known().checkpoint();
        boolean isQueued = CallerState.phase(state) == Phase.QUEUED;
        String where = isDone() ? "ended" : isQueued ? "queued" : target() == null ? "being placed" : "under way";
        return "task " + id() + " " + call().function().name() + " (" + where
                + (checkpoint == null ? ")" : ", checkpoint of " + checkpoint.size() + " bytes)");
    }
}
