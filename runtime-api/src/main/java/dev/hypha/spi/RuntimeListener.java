package dev.hypha.spi;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Receives events of this JVM's nodes. Metrics and traces are built on it; there is no other source of events.
///
/// Listeners are passed to the builders of runtimes, or created by a [Provider] on the class path. There may be
/// several; they are called in the order in which they were added. An exception that a listener throws is logged and
/// affects neither the call nor the other listeners. Without listeners a call costs only a few comparisons of
/// references with null, and no allocation.
///
/// Events that are too frequent for a method call each, such as frames, are counted by the runtime. The counters can
/// be read: see [NodeReadings].
///
/// All methods may be called by many threads at once, including event loops, so they must be short and must not
/// block.
public interface RuntimeListener {
    /// A node has started.
    ///
    /// @param node its state and counters, which can be read at any time
    default void nodeStarted(NodeReadings node) {}

    /// A node has stopped. Calls that were cut off may still end.
    ///
    /// @param node the same object as at the start
    default void nodeStopped(NodeReadings node) {}

    /// The runtime to which the listener was added has failed to start, and will not call it any more. Nodes that
    /// had started have already been reported as stopped. The listener should now close the resources that it
    /// owns.
    default void discarded() {}

    /// A node spawns a call. Called on the thread that spawns it, before it is placed.
    ///
    /// @param node the node
    /// @param call the call
    /// @return the listener for its attempts and its end; [CallListener#NONE] for none
    default CallListener callSpawned(NodeId node, JoinHandle<?> call) {
        return CallListener.NONE;
    }

    /// A call has arrived at a node that may run it, from another node or from the node's own program. This is
    /// not called for a call that is refused before its arguments are read: see [RuntimeEvent.CallRefused].
    ///
    /// @param function the function
    /// @param context the execution; its [TaskContext#node] is the node
    /// @param caller the trace context of the caller
    /// @return the listener for its start and its end; [ExecutionListener#NONE] for none
    default ExecutionListener callArrived(
            FunctionDescriptor<?, ?> function, TaskContext context, Optional<TraceContext> caller) {
        return ExecutionListener.NONE;
    }

    /// Another event has happened.
    ///
    /// @param event the event
    default void occurred(RuntimeEvent event) {}

    /// Creates a listener for each runtime that starts. Found by the `ServiceLoader`.
    interface Provider {
        /// The settings that it reads. A warning is logged for settings that no provider reads.
        ///
        /// @return their keys
        Set<String> keys();

        /// The listener for a runtime.
        ///
        /// @param settings the settings under `otel` and `metrics` in the configuration, by key, such as
        ///     `metrics.listen`; empty for a runtime without a configuration
        /// @return the listener, or empty if these settings require none
        /// @throws IllegalArgumentException if a setting is wrong, with a stable code; the runtime then does
        ///     not start
        Optional<RuntimeListener> listener(Map<String, String> settings);
    }
}
