package dev.hypha.core;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.CrowdedHeap;
import dev.hypha.core.internal.bridge.OutcomeCheck;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.FunctionFrames;
import dev.hypha.core.internal.callee.Stages;
import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.core.internal.inspection.CallRecorder;
import dev.hypha.core.internal.inspection.ExecutionObserver;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the function of an [Execution] on this thread or in a [PooledInvocation], and hands its outcome to the
/// [Endings].
final class Invocation {

    static final FunctionFrames FRAMES = new FunctionFrames(Invocation.class);

    /// Wraps the throwable of a function, so that it can be returned like a result.
    private record Thrown(Throwable thrown) {}

    private Invocation() {}

    static void run(Execution call) {
        try {
            if (call.function().declaredOptions().hasPooledThreads()) {
                PooledInvocation.start(call);
            } else if (call.host.admission().confirm(call)) {
                runHere(call);
            }
        } catch (RuntimeException | Error e) {
            Endings.broke(call, e);
        }
    }

    private static void runHere(Execution call) {
        if (call.begin(Thread.currentThread())) {
            Consumer<String> recording = CallRecorder.begin(call);
            recording.accept(conclude(call, invokeObserved(call)));
        } else {
            Endings.fail(call, Stops.failure(call, false));
        }
    }

    /// Reports the outcome of [#invokeObserved]. The thread is no longer bound to the call then, because code that
    /// depends on the outcome may run here, and is not part of the call.
    ///
    /// @return the name of the outcome in recordings
    static String conclude(Execution call, @Nullable Object returned) {
        if (Stops.discardsResult(call)) {
            return Endings.end(call, null, Stops.failure(call, false));
        }
        if (!(returned instanceof Thrown(Throwable thrown))) {
            return call.hasFiles() ? endAfterFiles(call, returned) : endWithResult(call, returned);
        }
        if (call.isInline()) { // the codec may have to generate code for the fields of the exception
            Thread.startVirtualThread(() -> ErrorGuard.untilMemory(() -> endWith(call, thrown)));
            return CallRecorder.THREW;
        }
        return endWith(call, thrown);
    }

    private static String endAfterFiles(Execution call, @Nullable Object result) {
        @Nullable Object sent;
        try {
            sent = call.files().deliver(result);
        } catch (CallRefusedException e) {
            return endWith(call, e);
        }
        return endWithResult(call, sent);
    }

    private static String endWithResult(Execution call, @Nullable Object result) {
        @Nullable Failure cutOff = awaitCutOff(call);
        if (cutOff instanceof Failure.Evicted && !call.isStopping()) { // a program may also catch the signal and finish
            Programs.warnOfDoubtfulResult(call);
            return Endings.end(call, result, null);
        }
        return cutOff == null ? Endings.end(call, result, null) : Endings.end(call, null, cutOff);
    }

    /// Returns the failure of a call whose programs the end of its job has cut off, or null. While that is not yet
    /// known, the next call has its processor.
    private static @Nullable Failure awaitCutOff(Execution call) {
        if (!Programs.wereStartedBy(call)
                || call.isInline()
                || !call.host.programs().expectsSignal()) {
            return null;
        }
        Endings.free(call, CalleeState.RESOURCES);
        boolean isCutOff = call.host.programs().areCutOff(call);
        if (call.isStopping()) {
            return Stops.failure(call, false);
        } else if (!isCutOff) {
            return null;
        }
        return call.function().traits().idempotent()
                ? new Failure.Moved(call.node())
                : new Failure.Evicted(call.node(), "its job has ended, and the scheduler has signalled its programs");
    }

    /// Whether the function has returned a value, and not thrown.
    static boolean isResult(@Nullable Object returned) {
        return !(returned instanceof Thrown);
    }

    private static String endWith(Execution call, Throwable thrown) {
        @Nullable Failure cutOff = awaitCutOff(call);
        if (cutOff != null) {
            return Endings.end(call, null, cutOff);
        }
        // First, because a throwable's methods may block: until the call has ended, it can be abandoned.
        Failure failure = failureOf(call, thrown);
        boolean isOfThisJvm = !(thrown instanceof CallRefusedException);
        if (isOfThisJvm && failure instanceof Failure.Threw threw && isFullHeap(threw.thrown())) {
            call.host.load().heapWasFull(call);
            failure = call.wasCrowded ? CrowdedHeap.mark(threw) : threw;
        }
        return Endings.end(call, null, failure);
    }

    static Failure failureOf(Execution call, Throwable thrown) {
        call.host.load().threw(thrown);
        if (call.isStopping()) {
            return Stops.failure(call, false);
        }
        if (thrown instanceof CallRefusedException refused) {
            return refused.failure();
        }
        return new Failure.Threw(
                ThrowableData.encoded(FRAMES.trimmed(thrown), call.values())
                        .withHop(call.node(), call.attempt(), call.id()),
                call.node());
    }

    static @Nullable Object invokeObserved(Execution call) {
        @Nullable ExecutionObserver observer = call.observer();
        if (observer == null) {
            return invokeNamed(call);
        }
        observer.started();
        try {
            return invokeNamed(call);
        } finally {
            observer.left();
        }
    }

    private static @Nullable Object invokeNamed(Execution call) {
        return LogContext.KEPT ? LogContext.call(call, () -> invokeBound(call)) : invokeBound(call);
    }

    private static @Nullable Object invokeBound(Execution call) {
        Thread current = Thread.currentThread();
        @Nullable ClassLoader before = current.getContextClassLoader();
        current.setContextClassLoader(call.unit.classes());
        try {
            return ScopedValue.where(TaskBinding.CURRENT, call).call(() -> invoke(call));
        } finally {
            current.setContextClassLoader(before); // an event loop runs many calls
        }
    }

    private static @Nullable Object invoke(Execution call) {
        try {
            return checked(call, invokeFunction(call));
        } catch (Throwable thrown) {
            return checked(call, new Thrown(thrown));
        } finally {
            Sampling.leavesFunction(call);
            @Nullable Family members = call.familyOrNull();
            if (members != null) {
                members.end();
            }
            if (!call.isInline()) {
                boolean unusedFlag = Thread.interrupted(); // a late interrupt must not affect later code
            }
        }
    }

    /// The call still has its processor, so that the next one waits for what the check does.
    private static @Nullable Object checked(Execution call, @Nullable Object returned) {
        @Nullable Family members = call.familyOrNull();
        @Nullable OutcomeCheck check = members == null ? null : members.takeOutcomeCheck();
        try {
            if (check != null) {
                check.check(isResult(returned) ? returned : null);
            }
            return returned;
        } catch (RuntimeException | Error e) {
            return new Thrown(e);
        }
    }

    private static @Nullable Object invokeFunction(Execution call) throws Throwable {
        // First, because this frees their buffer.
        Object arguments = call.hasFiles() ? call.files().inputs.open() : call.takeArguments();
        FunctionDescriptor<?, ?> function = call.function();
        @Nullable Object bound = call.unit.functions().receiverOf(function);
        @Nullable FunctionInterceptor interceptor = call.unit.functions().interceptor();
        if (!(function instanceof ProcessFunction)) { // whose time begins when its child is ready
            AttemptLimit.start(call, Duration.ZERO);
        }
        Sampling.entersFunction(call);
        SortedMap<String, String> propagated = call.callerContext().propagated();
        if (propagated.isEmpty()) {
            return invokeThrough(interceptor, function, bound, arguments);
        }
        Propagators propagators = call.host.node().propagators();
        propagators.refusalOf(propagated, call.node()).ifPresent(refusal -> {
            throw new CallRefusedException(refusal);
        });
        return propagators.callWith(propagated, () -> invokeThrough(interceptor, function, bound, arguments));
    }

    private static @Nullable Object invokeThrough(
            @Nullable FunctionInterceptor interceptor,
            FunctionDescriptor<?, ?> function,
            @Nullable Object bound,
            Object arguments)
            throws Throwable {
        return interceptor == null
                ? invokeOn(function, bound, arguments)
                : interceptor.invoke(function, bound, receiver -> invokeOn(function, receiver, arguments));
    }

    private static @Nullable Object invokeOn(
            FunctionDescriptor<?, ?> function, @Nullable Object receiver, Object arguments) throws Throwable {

        @SuppressWarnings("unchecked") // the arguments were made by or for this descriptor
        FunctionDescriptor<Object, ?> typed = (FunctionDescriptor<Object, ?>) function;
        @Nullable Object value = typed.invoke(arguments, receiver);
        return function.traits().awaited() ? Stages.await(function, value) : value;
    }

    /// The frames of a call's function, whether that runs on its thread or in another process.
    static List<StackTraceElement> stackOf(Execution call, Thread thread) {
        @Nullable Family members = call.familyOrNull();
        @Nullable List<StackTraceElement> relayed = members == null ? null : members.relayedStack;
        return relayed != null ? relayed : FRAMES.ofFunction(thread.getStackTrace());
    }

    /// The failure of a nested call is about the heap of its own node, which has dealt with it.
    private static boolean isFullHeap(ThrowableData thrown) {
        return (thrown.isA("java.lang.OutOfMemoryError")
                        && (thrown.headline().contains("Java heap space")
                                || thrown.headline().contains("GC overhead")))
                || (!thrown.isA(CallFailedException.class.getName())
                        && thrown.cause().filter(Invocation::isFullHeap).isPresent());
    }
}
