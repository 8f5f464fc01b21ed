package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.ChannelAddress;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.InterruptibleCall;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.RunningCall;
import dev.hypha.core.internal.channels.ChannelEnd;
import dev.hypha.core.internal.channels.ChannelOwner;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.inspection.CallRecorder;
import dev.hypha.core.internal.inspection.CoarseClock;
import dev.hypha.core.internal.inspection.ExecutionObserver;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Needs;
import dev.hypha.core.internal.scheduling.QuickCalls;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.scheduling.Usage;
import dev.hypha.core.internal.support.Fields;
import dev.hypha.security.Identity;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.DelegatingCall;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.VisibleDevices;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A call that runs or waits on this node, and the context that its function sees. It enters by the [Admission], runs
/// in an [Invocation], may be asked to stop by [Stops], and leaves by the [Endings]. [CalleeState] has its states.
///
/// A [LocalExecution] and a [RemoteExecution] differ in how they reach their caller.
abstract class Execution
        implements TaskContext,
                Cancellation,
                RunningCall,
                ChannelOwner,
                InterruptibleCall,
                DelegatingCall,
                CallRecorder.Recorded,
                Runnable {
    private static final VarHandle IN_FUNCTION = Fields.handle(MethodHandles.lookup(), "inFunction", boolean.class);

    private static final VarHandle QUICK_IN = Fields.handle(MethodHandles.lookup(), "quickIn", QuickCalls.class);

    /// Threads of functions inherit nothing from the caller's thread, just as on another node.
    private static final ThreadFactory THREADS =
            Thread.ofVirtual().inheritInheritableThreadLocals(false).factory();

    final ExecutionHost host;

    /// The code that the call runs in.
    final Unit unit;

    private final CalleeState state;
    private volatile @Nullable Family family;

    /// When the call arrived on this node, by the node's [CoarseClock].
    private final int arrivedMillis;

    // Set before the call is admitted.
    private @Nullable ExecutionObserver observer;
    private @Nullable FunctionProfile profile;
    boolean ungated;

    // Written before the call starts, and read only after that was seen.
    boolean inline;
    private @Nullable Thread thread;
    private int queuedMillis;

    /// Null for quick calls, which need only a slot. Written under the lock of the [NodeQueue].
    volatile @Nullable Ticket<Execution> ticket;

    /// What counts it as a quick call, without a turn.
    private volatile @Nullable QuickCalls quickIn;

    /// Written without a fence, which every call would pay for.
    private volatile boolean inFunction;

    /// Whether many short calls of the same batch waited when the function returned.
    boolean manyFollow;

    // For the Sampling, the ComputingSearch and a FullHeap. They may see these late.
    boolean pauses;
    boolean inPause;
    boolean seenComputing;
    boolean seenWaiting;
    boolean sawFullHeap;
    boolean wasCrowded;
    boolean hasEndedOwnWork;

    /// @param hasFrame whether the call holds the arguments and the credit of a frame
    Execution(ExecutionHost host, Unit unit, boolean hasFrame) {
        this.host = host;
        this.state = new CalleeState(hasFrame);
        this.unit = unit;
        this.arrivedMillis = host.node().clock().millis();
    }

    /// The execution whose function runs on this thread, or null.
    static @Nullable Execution currentOrNull() {
        return TaskBinding.CURRENT.isBound() && TaskBinding.CURRENT.get() instanceof Execution execution
                ? execution
                : null;
    }

    // ---- what the caller has sent

    /// The id of the task.
    @Override
    public abstract TaskId id();

    /// The number in that id.
    abstract long sequence();

    /// The deadline by `System.nanoTime()`, 0 for none.
    abstract long deadlineNanos();

    /// The checkpoint of an earlier attempt, or null.
    abstract @Nullable Checkpoint kept();

    void noteCheckpointRead() {}

    /// The timeout of the call, for messages.
    abstract Duration timeout();

    /// How long the function may run.
    abstract Optional<Duration> timeLimit();

    /// Returns the arguments, and decodes them on this thread if necessary.
    abstract Object takeArguments();

    /// The entries of the caller's log context.
    CallerContext callerContext() {
        return CallerContext.NONE;
    }

    /// The call that waits for this one, if it runs on this node too.
    @Nullable
    Execution parentHere() {
        return null;
    }

    /// Its run, if a library has stored the call.
    @Nullable
    StoredRun storedRun() {
        return null;
    }

    /// Who has sent it to the queue.
    abstract Caller queuedBy();

    /// Where it stands in its tree of calls.
    abstract TreePlace place();

    /// The priority among the calls that wait on this node.
    abstract int priority();

    abstract Demands demands();

    /// The last progress that the function reported.
    abstract Progress progress();

    /// Whether the call goes on without the task that has spawned it.
    abstract boolean detached();

    /// The task that has spawned it, which only the caller's node knows.
    Optional<TaskId> parentId() {
        return Optional.empty();
    }

    /// Whether the call has made a checkpoint.
    abstract boolean hasCheckpoint();

    /// Whether this node has spawned the call.
    boolean isLocal() {
        return false;
    }

    /// Whether a running call may wait for this one, on whichever node.
    abstract boolean isNested();

    /// The end of the connection over which its files travel.
    ///
    /// @throws CallRefusedException if this node or the caller cannot carry files
    abstract FileCarrier.CalleeEnd fileEnd();

    /// Whether the connection to the caller has ended.
    boolean hasLostCaller() {
        return false;
    }

    /// The idempotency key; empty for none.
    abstract String key();

    /// Frees what the frame of the call has taken.
    ///
    /// @param what [CalleeState#ARGUMENTS], [CalleeState#CREDIT], or both
    void freeFrame(int what) {}

    /// Removes the execution from the tables of unfinished calls.
    abstract void forget();

    // ---- the exchange with the caller

    /// Returns why the call may not start any more after it has waited, or null. A draining node still starts its own.
    @Nullable
    Failure refusalToStart() {
        return host.node().status().fenceRefusal(function(), true);
    }

    /// Tells a caller on this node that the call waits. Other callers learn it from their [StartConsent].
    void reportQueued(boolean isFull) {}

    /// Tells a caller on this node that the call has left the queue to start.
    void reportDequeued() {}

    /// Whether the drain has ended without it, because this node was still placing it.
    boolean hasMissedCutOff() {
        return false;
    }

    /// Records the start at the caller, or else gives the call a reason to stop.
    void confirmStart() {}

    /// Gives a checkpoint to the caller, which keeps it.
    abstract void keep(Checkpoint checkpoint);

    /// Reports that children outlast the call, and later that they are settled.
    abstract void reportNested(Children children);

    /// Reports the hashes of the programs that it has started, before its outcome.
    abstract void reportPrograms(Map<String, Long> hashes);

    /// Reports the result of the function.
    ///
    /// @return null, or a failure if the result cannot be encoded
    abstract @Nullable Failure succeeded(@Nullable Object value);

    /// Reports a failure instead of a result.
    abstract void failed(Failure failure);

    /// Whether reporting a result now would neither block nor run code that waits for it.
    boolean canReportAtOnce() {
        return false;
    }

    /// Waits while too many outcomes are on their way to the caller.
    void awaitRoom() {}

    // ---- running

    /// Called before the call is admitted.
    ///
    /// @param caller the position of the caller in a trace
    final void arrived(BoundFunctions.Entry function, @Nullable TraceContext caller) {
        ungated = !function.needsSlot();
        profile = function.profile();
        @Nullable Listeners listeners = host.node().events().listeners();
        if (listeners != null) {
            observer = listeners.arrived(function(), this, caller);
        }
    }

    /// Runs the call on another thread.
    final void start() {
        if (PooledInvocation.follows(this)) {
            run();
        } else {
            startThread(this);
        }
    }

    /// Waits for memory if it must, because the call has a slot, and is in no queue.
    static void startThread(Runnable work) {
        try {
            THREADS.newThread(work).start();
        } catch (OutOfMemoryError e) {
            ErrorGuard.untilMemory(() -> THREADS.newThread(work).start());
        }
    }

    @Override
    public final void run() {
        Invocation.run(this);
    }

    /// Returns whether the function may begin on a thread.
    final boolean begin(Thread runner) {
        long deadlineNanos = deadlineNanos();
        if (deadlineNanos != 0 && System.nanoTime() - deadlineNanos >= 0) {
            state.stop(Reason.DEADLINE);
            return false;
        }
        thread = runner;
        queuedMillis = host.node().clock().millis() - arrivedMillis;
        confirmStart();
        if (!state.start()) {
            return false;
        }
        host.recorder().started(this);
        return true;
    }

    final void inFunction(boolean now) {
        IN_FUNCTION.setRelease(this, now);
    }

    final void countAsQuick(QuickCalls calls) {
        QUICK_IN.setRelease(this, calls);
        calls.begin();
    }

    /// Any thread of the call may be the first to wait for a child.
    final void uncountAsQuick() {
        if (quickIn != null && QUICK_IN.getAndSet(this, null) instanceof QuickCalls calls) {
            calls.end();
        }
    }

    final void cancel() {
        Stops.stop(this, Reason.CANCELLED);
    }

    final void expire() {
        Stops.stop(this, Reason.DEADLINE);
    }

    @Override
    public final void blocked() {
        if (inline) {
            throw new IllegalStateException(function().name()
                    + " is declared nonBlocking and must not wait for other calls; drop nonBlocking = true");
        }
        host.admission().lendSlot(this);
    }

    @Override
    public final void unblocked() {
        host.admission().takeSlotBack(this);
    }

    @Override
    public final void usesFutures() {
        host.futureWaits().watch(this);
    }

    final void resourcesChanged(boolean held) {
        host.recorder().resourcesChanged(this, held);
    }

    // ---- reading

    final CalleeState state() {
        return state;
    }

    final boolean isStarted() {
        return state.isStarted();
    }

    final boolean hasEnded() {
        return state.hasEnded();
    }

    final boolean isStopping() {
        return state.isStopping();
    }

    @Override
    public final boolean isInline() {
        return inline;
    }

    /// Whether the function waits for another call, or did so a moment ago.
    final boolean isBlocked() {
        @Nullable Family members = family;
        return members != null && members.isWaiting();
    }

    final boolean hasChildren() {
        @Nullable Family members = family;
        return members != null && !members.children().isEmpty();
    }

    final Ticket<Execution> newTicket() {
        Ticket<Execution> made = new Ticket<>(this, profile(), queuedBy(), place(), priority(), sequence(), needs());
        if (deadlineNanos() != 0) {
            made.dueIn(deadlineNanos() - System.nanoTime());
        }
        if (hasFiles()) {
            made.waitFor(files());
        }
        return made;
    }

    /// Its ticket, which a quick call gets only now; empty if its function has ended. Needs the lock of the queue.
    final Optional<Ticket<Execution>> ticketWhileInFunction() {
        @Nullable Ticket<Execution> before = ticket;
        ticket = before == null ? newTicket() : before;
        if (!isInFunction()) { // read after the write, so that this thread or the call's returns the ticket
            ticket = before;
            return Optional.empty();
        }
        return Optional.ofNullable(ticket);
    }

    /// Whether it has a place within the limit of its function, which quick calls do not need.
    final boolean hasTurn() {
        @Nullable Ticket<Execution> held = ticket;
        return held != null && held.hasTurn();
    }

    /// Its use of processors; null if that is not measured.
    final @Nullable Usage<Execution> usage() {
        @Nullable Ticket<Execution> held = ticket;
        return held != null ? held.usage() : null;
    }

    final Needs needs() {
        Demands demands = demands();
        return demands.resources().isEmpty() && !ungated
                ? Needs.SLOT
                : new Needs(
                        !ungated,
                        demands.resources(),
                        demands.ofTask() || parentHere() != null,
                        function() instanceof ProcessFunction<?, ?> inChild ? inChild.owner() : null);
    }

    final @Nullable ExecutionObserver observer() {
        return observer;
    }

    /// The children and listeners of this execution, created on first use.
    final Family family() {
        @Nullable Family existing = family;
        if (existing != null) {
            return existing;
        }
        synchronized (this) {
            Family members = Objects.requireNonNullElseGet(family, Family::new);
            family = members;
            return members;
        }
    }

    /// Whether the arguments or the result can contain files.
    final boolean hasFiles() {
        return function().declaredOptions().hasFiles();
    }

    /// The files of this attempt, created on first use.
    final AttemptFiles files() {
        return family().files(this);
    }

    /// The children and listeners of this execution, or null if there are none.
    final @Nullable Family familyOrNull() {
        return family;
    }

    /// The thread that runs the function. The call must have started.
    final @Nullable Thread thread() {
        return thread;
    }

    final FunctionProfile profile() {
        return Objects.requireNonNull(profile);
    }

    final boolean isInFunction() {
        return inFunction;
    }

    /// Whether operators' lists show the call. They do not show their own requests.
    final boolean isListed() {
        return host.node().functions().isListed(function().name());
    }

    /// How long the call has been on this node.
    final long ageMillis() {
        return CoarseClock.between(arrivedMillis, host.node().clock().millis());
    }

    @Override
    public final long queuedMillis() {
        return isStarted() ? CoarseClock.between(0, queuedMillis) : ageMillis();
    }

    /// How long the function has run; 0 if it has not started.
    final long runMillis() {
        return isStarted() ? Math.max(0, ageMillis() - queuedMillis()) : 0;
    }

    /// How long the function has run, without the waits of a stored call, which may take days by design.
    final long ownRunMillis() {
        @Nullable StoredRun run = storedRun();
        return run == null
                ? runMillis()
                : Math.max(0, runMillis() - run.waited().toMillis());
    }

    /// The same, but 0 during such a wait, in which nothing can be slow.
    final long busyMillis() {
        @Nullable StoredRun run = storedRun();
        return run != null && run.waitsFor().isPresent() ? 0 : ownRunMillis();
    }

    // ---- the context of the function

    @Override
    public final NodeId node() {
        return host.node().id();
    }

    @Override
    public final List<String> callerIdentities() {
        return callers().identities().stream().map(Identity::uri).toList();
    }

    @Override
    public final Optional<Duration> remaining() {
        return AttemptLimit.remaining(this);
    }

    @Override
    public final DistributedRuntime runtime() {
        return host.node().runtime();
    }

    @Override
    public final Cancellation cancellation() {
        return this;
    }

    @Override
    public final void onRequest(Runnable action) {
        family().onRequest(action, this);
    }

    @Override
    public final void checkpoint(Object state) {
        Checkpoint made = Checkpoint.of(function(), state, unit.values());
        if (takesCheckpoint()) {
            keep(made);
        }
    }

    /// One that is made of a program's cut-off output would spoil the next attempt.
    final boolean takesCheckpoint() {
        return !host.programs().areCutOff(this) && !hasEnded();
    }

    @Override
    public final <T> Optional<T> restored(Class<T> type) {
        Checkpoint.requireType(function(), type);
        noteCheckpointRead();
        return Optional.ofNullable(kept()).map(checkpoint -> checkpoint.read(unit.values(), type));
    }

    @Override
    public final boolean isRequested() {
        return state.isRequested() && Stops.awaitListeners(this);
    }

    @Override
    public final Optional<Reason> reason() {
        return isRequested() ? Optional.ofNullable(state.reason()) : Optional.empty();
    }

    @Override
    public final boolean takeInterrupt() {
        return Stops.takeInterrupt(this);
    }

    @Override
    public final Runnable delegateTo(Supplier<Optional<Thread>> worker) {
        return Sampling.delegate(this, worker);
    }

    @Override
    public final void pause() {
        pauses = true;
        inPause = true;
        try {
            TaskContext.super.pause();
        } finally {
            inPause = false;
        }
    }

    @Override
    public final OptionalLong fencingToken(String lock) {
        return family().locks(this).token(lock);
    }

    @Override
    public final Process start(ProcessBuilder program) throws IOException {
        return host.programs().start(this, program);
    }

    @Override
    public final Path folder() throws IOException {
        return files().folder().work();
    }

    @Override
    public final DataFile run(Object... command) throws IOException, InterruptedException {
        return files().folder().run(this, command);
    }

    @Override
    public final List<Integer> units(String resource) {
        return host.grants().unitsOf(this, resource);
    }

    @Override
    public final String visibleDevices(String resource) {
        return VisibleDevices.ofThisProcess().select(resource, units(resource));
    }

    @Override
    public final ValueCodec values() {
        return unit.values();
    }

    @Override
    public final ChannelReceiver receive(String name) {
        return host.channels().receive(name, this);
    }

    @Override
    public final ChannelSender send(ChannelAddress address) {
        host.node().awaitPeers(false);
        return host.channels().send(address, this);
    }

    @Override
    public final void closed(ChannelEnd end) {
        family().removeEnd(end);
    }
}
