package dev.hypha.core;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.Failure;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.channels.ChannelEnd;
import dev.hypha.core.internal.channels.ChannelOwner;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/// A call that runs or waits on this node: how its thread runs it. How it is stopped and sampled is in the
/// superclasses.
///
/// The first thread that sets [#ENDED] reports the outcome: the one that runs the function, or the timer that
/// abandons it.
abstract class Execution extends SampledExecution implements ChannelOwner, Runnable {
    /// The name of the outcome in recordings if the outcome was reported before the function returned.
    private static final String ABANDONED = "abandoned";
    /// Threads of functions inherit nothing from the caller's thread, just as on another node.
    private static final ThreadFactory THREADS =
            Thread.ofVirtual().inheritInheritableThreadLocals(false).factory();

    /// When the call arrived on this node, by the node's [CoarseClock].
    private final int arrivedMillis;
    /// How long the call waited before it ran. Written before [#STARTED] is set, and read only after that bit
    /// was seen.
    private int queuedMillis;

    Execution(NodeParts node, Unit unit) {
        super(node, unit);
        this.arrivedMillis = node.clock().millis();
    }

    /// The execution whose function runs on this thread, or null.
    static @Nullable Execution currentOrNull() {
        return TaskBinding.CURRENT.isBound() && TaskBinding.CURRENT.get() instanceof Execution execution
                ? execution
                : null;
    }

    /// Whether operators' lists show the call. They do not show their own requests.
    final boolean isListed() {
        return node.functions().isListed(function().name());
    }

    // ---- implemented by local and remote executions

    /// Returns the arguments, and decodes them on this thread if necessary.
    abstract Object takeArguments();

    /// The priority among the calls that wait on this node.
    abstract int priority();

    /// The entries of the caller's log context.
    LogEntries logEntries() {
        return LogEntries.NONE;
    }

    /// Returns why the call may not start any more after it has waited, or null. A draining node still starts its own.
    @Nullable
    Failure refusalToStart() {
        return node.fencing().refusal(function(), true);
    }

    /// What decides its turn for a processor.
    abstract Ticket.Terms terms();

    /// Reports to the caller that the call waits for a processor, and does not start without a consent.
    abstract void reportWaitForProcessor();

    /// Whether it keeps its slot while it waits for a processor, because its caller could not learn of the loss.
    boolean keepsSlot() {
        return false;
    }

    /// Reports to the caller that the call has lost its slot, and does not start without a new consent.
    void reportWaitForSlot() {}

    /// Asks the caller for that consent.
    abstract void askForConsent();

    /// Reports the result of the function.
    ///
    /// @return null, or a failure if the result cannot be encoded
    abstract @Nullable Failure succeeded(@Nullable Object value);

    /// Reports a failure instead of a result.
    abstract void failed(Failure failure);

    // ---- running

    /// Runs the call on a new thread.
    final void start() {
        try {
            THREADS.newThread(this).start();
        } catch (OutOfMemoryError e) {
            ErrorGuard.untilMemory(() -> THREADS.newThread(this).start()); // it has a slot, and is in no queue
        }
    }

    /// Runs the call on this thread, from its start until its outcome is reported.
    @Override
    public final void run() {
        try {
            if (!node.executions().processors().admits(this)) {
                return;
            }
            runsOn(Thread.currentThread());
            if (begin()) {
                if (CallRecorder.timesCalls()) {
                    CallRecorder.run(this);
                } else {
                    String unusedOutcome = runFunction();
                }
            }
        } catch (RuntimeException | Error e) {
            // The end may be claimed, so nothing else would answer the caller. It ignores a second outcome.
            boolean unusedFirst = claimEnd();
            ErrorGuard.untilMemory(() -> reportFailure(failureOf(e)));
        }
        release();
        returnResources();
    }

    /// Runs the function, and reports the outcome.
    ///
    /// @return the name of the outcome in recordings
    final String runFunction() {
        return conclude(isObserved() ? invokeObserved() : invokeNamed());
    }

    private @Nullable Object invokeObserved() {
        tellStart();
        try {
            return invokeNamed();
        } finally {
            tellLeft();
        }
    }

    private @Nullable Object invokeNamed() {
        return LogContext.KEPT ? LogContext.call(this, this::invokeBound) : invokeBound();
    }

    private @Nullable Object invokeBound() {
        Thread current = Thread.currentThread();
        @Nullable ClassLoader before = current.getContextClassLoader();
        current.setContextClassLoader(unit.classes());
        try {
            return ScopedValue.where(TaskBinding.CURRENT, this).call(this::invoke);
        } finally {
            current.setContextClassLoader(before); // an event loop runs many calls
        }
    }

    /// Runs the call on this event loop.
    final void runInline() {
        setBits(INLINE);
        run();
    }

    private boolean begin() {
        long deadlineNanos = deadlineNanos();
        if (deadlineNanos != 0 && System.nanoTime() - deadlineNanos >= 0) {
            setBits(EXPIRED);
        }
        queuedMillis = node.clock().millis() - arrivedMillis;
        int before = setBits(STARTED);
        if ((before & (ANY_STOPPED | ENDED)) == 0) {
            node.taskEvents().tell(TaskEvent.Kind.STARTED, this, null);
            return true;
        }
        clearBits(STARTED);
        if (claimEnd()) {
            reportFailure(stopped(false, false));
        }
        return false;
    }

    /// Wraps the throwable of a function, so that it can be returned like a result.
    private record Thrown(Throwable thrown) {}

    private @Nullable Object invoke() {
        try {
            return invokeFunction();
        } catch (Throwable thrown) {
            return new Thrown(thrown);
        } finally {
            leavesFunction();
            endFunction();
        }
    }

    /// Reports the outcome. At this point the thread is no longer bound to the call, because code that depends on
    /// the outcome may run here, and is not part of the call.
    ///
    /// @return the name of the outcome in recordings
    private String conclude(@Nullable Object returned) {
        // First, because a throwable's methods may block: until the end is claimed, the call can be abandoned.
        @Nullable Failure failure = returned instanceof Thrown(Throwable thrown) ? failureOf(thrown) : null;
        if (failure != null && FullHeap.isCauseOf(failure)) {
            node.executions().processors().heapWasFull(this);
        }
        if (!claimEnd()) {
            return ABANDONED;
        }
        if (failure != null) {
            reportFailure(failure);
            return CallRecorder.outcome(failure);
        }
        return CallRecorder.outcome(reportSuccess(returned));
    }

    /// @return null, or a failure if the result cannot be encoded
    private @Nullable Failure reportSuccess(@Nullable Object value) {
        @Nullable Family members = familyOrNull();
        @Nullable Failure failure = succeeded(value);
        if (members != null) {
            members.evictNever();
            KeyedOutcomes.succeeded(this, value, failure);
        }
        return failure;
    }

    @Override
    final void reportFailure(Failure failure) {
        if (CallRecorder.isOn() && !isStarted()) {
            CallRecorder.neverRan(this, failure);
        }
        @Nullable Family members = familyOrNull();
        failed(failure);
        if (members != null) {
            members.evictNever();
            members.releaseLocks(); // an abandoned function still runs
            KeyedOutcomes.failed(this, failure);
        }
    }

    private @Nullable Object invokeFunction() throws Throwable {
        Object arguments = takeArguments(); // first, because this frees their buffer
        @Nullable Object bound = unit.functions().receiverOf(function());
        @Nullable FunctionInterceptor interceptor = unit.functions().interceptor();
        entersFunction();
        return interceptor == null
                ? invokeOn(bound, arguments)
                : interceptor.invoke(function(), bound, receiver -> invokeOn(receiver, arguments));
    }

    private @Nullable Object invokeOn(@Nullable Object receiver, Object arguments) throws Throwable {
        FunctionDescriptor<?, ?> function = function();
        @SuppressWarnings("unchecked") // the arguments were made by or for this descriptor
        FunctionDescriptor<Object, ?> typed = (FunctionDescriptor<Object, ?>) function;
        @Nullable Object value = typed.invoke(arguments, receiver);
        return function.traits().awaited() ? awaited(value) : value;
    }

    private @Nullable Object awaited(@Nullable Object stage) throws Throwable {
        if (stage == null) {
            throw new NullPointerException(function().name() + " returned null instead of a CompletionStage");
        }
        try {
            return ((CompletionStage<?>) stage).toCompletableFuture().get();
        } catch (ExecutionException e) {
            @Nullable Throwable cause = e.getCause();
            throw cause == null ? e : cause;
        }
    }

    /// Ends the children of a function that has returned, and clears a late interrupt, which must not affect
    /// later code.
    private void endFunction() {
        @Nullable Family members = familyOrNull();
        if (members != null) {
            members.end();
        }
        if (!has(INLINE)) {
            boolean unusedFlag = Thread.interrupted();
        }
    }

    final Failure failureOf(Throwable thrown) {
        if (isStopping() || has(EXPIRED)) {
            return stopped(true, false);
        }
        if (thrown instanceof CallRefusedException refused) {
            return refused.failure();
        }
        return new Failure.Threw(ThrowableData.of(Frames.trimmed(thrown)).withHop(node(), attempt(), id()), node());
    }

    /// Lends out the slot of the call, because its function waits for another call.
    @Override
    public final void blocked() {
        if (has(INLINE)) {
            throw new IllegalStateException(function().name()
                    + " is declared nonBlocking and must not wait for other calls; drop nonBlocking = true");
        }
        node.executions().lendSlot(this);
    }

    @Override
    public final void unblocked() {
        node.executions().takeSlotBack(this);
    }

    // ---- for operators

    /// How long the call has been on this node.
    final long ageMillis() {
        return CoarseClock.between(arrivedMillis, node.clock().millis());
    }

    /// How long the call waited before it ran, or has waited until now.
    final long queuedMillis() {
        return isStarted() ? CoarseClock.between(0, queuedMillis) : ageMillis();
    }

    /// How long the function has run; 0 if it has not started.
    final long runMillis() {
        return isStarted() ? Math.max(0, ageMillis() - queuedMillis()) : 0;
    }

    /// Reports the end of the call to the node's history and to listeners, before the caller gets the outcome.
    ///
    /// @param failure null for a success
    final void recordEnd(@Nullable Failure failure) {
        if (node.keepsHistory()) {
            node.history().ended(this, failure);
        }
        if (isStarted() || !TaskHistory.isRefusal(failure)) {
            node.taskEvents().tell(failure == null ? TaskEvent.Kind.COMPLETED : TaskEvent.Kind.FAILED, this, failure);
        }
        tellEnd(failure);
    }

    /// The call that waits for this one, if it runs on this node too.
    @Nullable
    Execution parentHere() {
        return null;
    }

    /// The last progress that the function reported.
    abstract Progress progress();

    /// The details that operators see.
    abstract TaskDetails details();

    /// Creates the details that operators see from the data that both kinds of executions have.
    final TaskDetails details(boolean detached, Optional<TaskId> parent, TaskDetails.Checkpoints checkpoints) {
        Duration had = timeout();
        return new TaskDetails(
                TaskInfo.of(this),
                new TaskDetails.Terms(
                        priority(),
                        had.isZero() ? Optional.empty() : Optional.of(had),
                        remaining(),
                        detached,
                        demands().resources()),
                kin().of(parent),
                callerIdentities(),
                checkpoints);
    }

    @Override
    public final OptionalLong fencingToken(String lock) {
        return family().locks(this).token(lock);
    }

    // ---- channels

    @Override
    public final ValueCodec values() {
        return unit.values();
    }

    @Override
    public final ChannelReceiver receive(String name) {
        return node.channels().receive(name, this);
    }

    @Override
    public final ChannelSender send(ChannelAddress address) {
        return node.channels().send(address, this);
    }

    @Override
    public final void closed(ChannelEnd end) {
        family().removeEnd(end);
    }
}
