package dev.hypha.core.internal.inspection;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.TraceSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The listeners of a node. A node without listeners has no such object, so that its calls only compare a reference
/// with null.
///
/// An exception of a listener is logged, at most once a second. The other listeners are still called.
public final class Listeners {
    private static final Logger LOG = NodeLog.of(Listeners.class);
    private static final long LOG_PAUSE_NANOS = 1_000_000_000;
    private static final AtomicLong LAST_LOGGED = new AtomicLong(System.nanoTime() - LOG_PAUSE_NANOS);

    private final NodeId node;
    private final RuntimeListener[] all;

    private Listeners(NodeId node, List<RuntimeListener> all) {
        this.node = node;
        this.all = all.toArray(RuntimeListener[]::new);
    }

    /// The listeners of a node.
    ///
    /// @return null if there are none
    public static @Nullable Listeners of(NodeId node, List<RuntimeListener> listeners) {
        return listeners.isEmpty() ? null : new Listeners(node, listeners);
    }

    public void started(NodeReadings readings) {
        tellAll(each -> each.nodeStarted(readings));
    }

    public void stopped(NodeReadings readings) {
        tellAll(each -> each.nodeStopped(readings));
    }

    void occurred(RuntimeEvent event) {
        tellAll(each -> each.occurred(event));
    }

    /// The span of the current thread, according to the first listener that records traces.
    public Optional<TraceContext> currentTrace() {
        for (RuntimeListener each : all) {
            if (each instanceof TraceSource source) {
                return source.currentTrace();
            }
        }
        return Optional.empty();
    }

    /// Reports that a call is spawned.
    ///
    /// @return the listener of this call
    @SuppressWarnings("ReferenceEquality") // the constant is meant
    public CallListener spawned(JoinHandle<?> call) {
        CallListener joined = CallListener.NONE;
        for (RuntimeListener each : all) {
            CallListener next = spawned(each, call);
            if (next != CallListener.NONE) {
                joined = joined == CallListener.NONE ? next : new CallListenerPair(joined, next);
            }
        }
        return joined;
    }

    private CallListener spawned(RuntimeListener listener, JoinHandle<?> call) {
        try {
            return listener.callSpawned(node, call);
        } catch (Throwable e) {
            failed(e);
            return CallListener.NONE;
        }
    }

    /// Reports that a call has arrived.
    ///
    /// @return the listener of this execution; null if no listener wants to follow it
    @SuppressWarnings("ReferenceEquality") // the constant is meant
    @Nullable
    public ExecutionObserver arrived(
            FunctionDescriptor<?, ?> function, TaskContext execution, @Nullable TraceContext caller) {
        Optional<TraceContext> from = Optional.ofNullable(caller);
        ExecutionListener listener = ExecutionListener.NONE;
        for (RuntimeListener each : all) {
            ExecutionListener next = arrived(each, function, execution, from);
            if (next != ExecutionListener.NONE) {
                listener = listener == ExecutionListener.NONE ? next : new ExecutionListenerPair(listener, next);
            }
        }
        return listener == ExecutionListener.NONE
                ? null
                : new ExecutionObserver(wantsTimes(listener) ? new TimedExecution(listener) : listener);
    }

    private static ExecutionListener arrived(
            RuntimeListener listener,
            FunctionDescriptor<?, ?> function,
            TaskContext execution,
            Optional<TraceContext> from) {
        try {
            return listener.callArrived(function, execution, from);
        } catch (Throwable e) {
            failed(e);
            return ExecutionListener.NONE;
        }
    }

    private static boolean wantsTimes(ExecutionListener listener) {
        try {
            return listener.isTimed();
        } catch (Throwable e) {
            failed(e);
            return false;
        }
    }

    private void tellAll(Consumer<RuntimeListener> what) {
        for (RuntimeListener each : all) {
            tell(each, what);
        }
    }

    static <T> void tell(T listener, Consumer<T> what) {
        try {
            what.accept(listener);
        } catch (Throwable e) {
            failed(e);
        }
    }

    /// Logs the exception of a listener.
    public static void failed(Throwable thrown) {
        long now = System.nanoTime();
        long last = LAST_LOGGED.get();
        if (now - last >= LOG_PAUSE_NANOS && LAST_LOGGED.compareAndSet(last, now)) {
            LOG.warn(
                    "a listener of the runtime failed; calls go on (more of these within a second are not logged)",
                    thrown);
        }
    }
}
