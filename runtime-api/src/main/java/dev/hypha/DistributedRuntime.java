package dev.hypha;

import dev.hypha.spi.RuntimeProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/// Runs calls here or on other nodes, with the same meaning in both places.
///
/// ```java
/// try (DistributedRuntime runtime = LocalRuntime.start()) {
///     long words = runtime.spawn(WordCountCalls.words("to be or not to be")).join();
/// }
/// ```
///
/// All methods may be called from any thread. Called from inside a running call, [#spawn] and [#scope] make
/// children: they inherit its deadline and are cancelled with it.
public interface DistributedRuntime extends AutoCloseable {
    /// Starts a call and returns at once. It waits only if the queue for a node is full.
    ///
    /// A child that is still unfinished when its parent ends is cancelled; use [#detach] for calls that must
    /// outlive it.
    ///
    /// @param <R> the type of the result
    /// @param call what to run
    /// @return the handle. Every later error is reported as its outcome, not as an exception of this method
    /// @throws IllegalStateException if the runtime is closed
    <R> JoinHandle<R> spawn(Call<R> call);

    /// Starts a call that nobody will wait for, and that outlives its parent and its caller's node.
    ///
    /// @param call what to run
    /// @return the task's id, for logs and tools
    /// @throws IllegalStateException if the runtime is closed
    TaskId detach(Call<?> call);

    /// Opens a scope for a group of calls.
    ///
    /// @param <R> the type of the results
    /// @param window how many calls may be unfinished or unread at a time, at least 1
    /// @return the scope, which this thread must close
    <R> JoinScope<R> scope(int window);

    /// Opens a scope whose window follows what the cluster can run, within the memory of this JVM. Its
    /// [JoinScope#spawn] waits only for unfinished calls, and keeps any number of unread outcomes.
    ///
    /// @param <R> the type of the results
    /// @return the scope, which this thread must close; its window is 64 if this is another implementation of the
    ///     interface that does not support it
    default <R> JoinScope<R> scope() {
        return scope(64);
    }

    /// Starts a call once on every node that its placement admits. The placement's strategy has no effect.
    ///
    /// @param <R> the type of the result
    /// @param call what to run
    /// @return a handle for each node, in the order of their names; none if no node is admitted
    /// @throws IllegalStateException if the runtime is closed
    default <R> List<JoinHandle<R>> spawnEverywhere(Call<R> call) {
        List<JoinHandle<R>> handles = new ArrayList<>();
        for (Explanation.Verdict verdict : explain(call).verdicts()) {
            if (verdict.admitted()) {
                handles.add(spawn(call.on(call.placement().pinnedTo(verdict.node()))));
            }
        }
        return handles;
    }

    /// Explains on which node a call would run, and why not on the others. Nothing is started.
    ///
    /// @param call the call
    /// @return the verdict on each known node
    Explanation explain(Call<?> call);

    /// A view of this node for local closures: each submitted task gets its own virtual thread of this JVM.
    ///
    /// It fulfils the contract of [ExecutorService]. Closing it does not close the runtime; closing the runtime
    /// shuts it down. Closures never leave this JVM.
    ///
    /// @return a new executor
    ExecutorService executor();

    /// This node.
    ///
    /// @return the information that other nodes have about it
    NodeInfo self();

    /// The known nodes, including this one.
    ///
    /// @return a snapshot, in the order of their names
    List<NodeInfo> nodes();

    /// The present start of a node, for [Placement#onIncarnation].
    ///
    /// @param node this node or a worker
    /// @return empty if it is not connected
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default Optional<NodeIncarnation> incarnationOf(NodeId node) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot tell the starts of a node apart");
    }

    /// Refuses new calls, waits until the running and the spawned ones have ended, then leaves the cluster and
    /// releases all resources. Calls that still run after the configured drain timeout are cancelled. Idempotent.
    @Override
    void close();

    /// Starts the runtime that a configuration file describes. It may be local or clustered; the program is the
    /// same.
    ///
    /// @param file YAML or properties, as `docs/configuration.md` lists the keys
    /// @return the runtime
    /// @throws IllegalArgumentException if the file cannot be read, or has unknown keys or bad values, with the
    ///     key
    static DistributedRuntime open(Path file) {
        return RuntimeProvider.open(file);
    }

    /// Starts the runtime that fits how the program was started:
    ///
    /// - by `hypha run`: a client of its workers, which have the program's code;
    /// - with `HYPHA_PEERS` or `HYPHA_DISCOVERY`: a client of that cluster, or a worker with `HYPHA_LISTEN`;
    /// - otherwise, as in an IDE: a local runtime.
    ///
    /// @return a new runtime, to be closed
    /// @throws IllegalArgumentException if an environment variable of Hypha has a bad value
    static DistributedRuntime open() {
        return RuntimeProvider.open();
    }
}
