package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.support.Once;
import dev.hypha.spi.FunctionDescriptor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// How far a node has left, and whether it is fenced. All parts read it; the [Departure] and the [Fencing] change it.
final class NodeStatus {
    private final List<Runnable> retirement = new CopyOnWriteArrayList<>();
    private volatile boolean retired;
    private volatile boolean draining;
    private volatile boolean cutOff;
    private volatile boolean closed;
    private volatile boolean settled;
    private volatile @Nullable Fence fence;

    /// Accepts no more calls from the node's own program, except those that running tasks spawn.
    void retire() {
        retired = true;
        retirement.forEach(Runnable::run);
    }

    /// Runs an action once, when the node is retired, unless it is killed.
    void whenRetired(Runnable action) {
        Runnable once = new Once(action);
        retirement.add(once);
        if (retired) {
            once.run();
        }
    }

    boolean isRetired() {
        return retired;
    }

    boolean isDraining() {
        return draining;
    }

    /// Notes that all calls which have run here have their outcomes, for the callers that connect after that.
    void settled() {
        settled = true;
    }

    boolean isSettled() {
        return settled;
    }

    /// From now on calls may end because the node ends. Their stored checkpoints are kept.
    void cutOff() {
        cutOff = true;
    }

    boolean isCutOff() {
        return cutOff;
    }

    boolean isClosed() {
        return closed;
    }

    void beginDrain() {
        draining = true;
        retire();
    }

    void closed() {
        closed = true;
    }

    void killed() {
        retired = true;
        cutOff = true;
        closed = true;
    }

    void fence(Fence raised) {
        fence = raised;
    }

    void unfence() {
        fence = null;
    }

    boolean isFenced() {
        return fence != null;
    }

    /// Returns why the fence forbids a call to start, or null if it does not.
    ///
    /// @param local whether this node spawned the call itself
    @Nullable
    Failure fenceRefusal(FunctionDescriptor<?, ?> function, boolean local) {
        @Nullable Fence raised = fence;
        return raised == null || raised.policy().allows(function.traits(), local) ? null : raised.refusal();
    }
}
