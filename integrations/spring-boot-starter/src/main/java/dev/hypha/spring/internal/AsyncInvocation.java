package dev.hypha.spring.internal;

import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.spi.TaskBinding;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.SortedMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/// The invocation of an `@Async` function. The executor's thread runs it as part of the call, and gets the interrupt
/// of the call's thread, which waits for it.
final class AsyncInvocation implements MethodInvocation {
    private final MethodInvocation invocation;
    private final TaskContext task = TaskContext.current();
    private final RunningCall call = RunningCall.CURRENT.get();
    private final Propagators propagators =
            NodeBridge.of(task.runtime()).calls().propagators();
    private final SortedMap<String, String> propagated = propagators.capture();
    private @Nullable Thread running;
    private boolean interrupted;
    private boolean ended;
    private @Nullable Throwable thrown;

    /// Called on the thread of the call.
    AsyncInvocation(MethodInvocation invocation) {
        this.invocation = invocation;
    }

    @Override
    public @Nullable Object proceed() throws Throwable {
        if (!begin()) {
            return null;
        }
        @Nullable Throwable failure = null;
        try {
            return ScopedValue.where(TaskBinding.CURRENT, task)
                    .where(RunningCall.CURRENT, call)
                    .call(() -> propagators.callWith(propagated, invocation::proceed));
        } catch (Throwable e) {
            failure = e;
            throw e; // for the application's AsyncUncaughtExceptionHandler
        } finally {
            end(failure);
        }
    }

    private synchronized boolean begin() {
        running = Thread.currentThread();
        return !interrupted;
    }

    private synchronized void end(@Nullable Throwable failure) {
        if (interrupted) {
            boolean unusedFlag = Thread.interrupted(); // the thread goes on to other work
        }
        thrown = failure;
        ended = true;
        notifyAll();
    }

    /// Waits until the method has returned, and throws what it has thrown. After an interrupt, a method that has not
    /// begun never runs.
    synchronized void await() throws Throwable {
        while (!ended) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
                if (running == null) {
                    throw e;
                } else if (!ended) {
                    running.interrupt();
                }
            }
        }
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public Method getMethod() {
        return invocation.getMethod();
    }

    @Override
    public @Nullable Object[] getArguments() {
        return invocation.getArguments();
    }

    @Override
    public @Nullable Object getThis() {
        return invocation.getThis();
    }

    @Override
    public AccessibleObject getStaticPart() {
        return invocation.getStaticPart();
    }
}
