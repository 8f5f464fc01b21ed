package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The unfinished calls that a running call has spawned. Thread safe.
///
/// They form a doubly linked list through the calls themselves, so that a million of them need no more memory.
final class Children {
    static final int CHILDREN_LISTED_MAX = 100;

    @GuardedBy("this")
    private @Nullable ChildCall<?> first;

    @GuardedBy("this")
    private @Nullable ChildCounts counts;

    @GuardedBy("this")
    private boolean ended;

    /// The number of children that are unfinished, or whose functions or nested calls still run.
    @GuardedBy("this")
    private int unsettled;

    @GuardedBy("this")
    private @Nullable Runnable whenSettled;

    /// Adds a child.
    ///
    /// @return false if the parent has ended: the child must not start
    synchronized boolean add(ChildCall<?> child) {
        if (ended) {
            return false;
        }
        child.nextSibling = first;
        if (first != null) {
            first.previousSibling = child;
        }
        first = child;
        if (counts == null) {
            counts = new ChildCounts();
        }
        counts.spawned();
        unsettled++;
        return true;
    }

    synchronized void remove(ChildCall<?> child) {
        @Nullable ChildCall<?> next = child.nextSibling;
        @Nullable ChildCall<?> previous = child.previousSibling;
        if (previous != null) {
            previous.nextSibling = next;
        } else if (child.equals(first)) {
            first = next;
        } else {
            return;
        }
        if (next != null) {
            next.previousSibling = previous;
        }
        child.nextSibling = null;
        child.previousSibling = null;
        Objects.requireNonNull(counts).ended(child);
        if (child.isSettled()) {
            settled();
        } else {
            child.whenSettled(this::settled);
        }
    }

    synchronized List<ChildCall<?>> all() {
        List<ChildCall<?>> children = new ArrayList<>();
        for (ChildCall<?> child = first; child != null; child = child.nextSibling) {
            children.add(child);
        }
        return children;
    }

    /// Whether one of the newest children waits for resources: on this node, or in the queue of another one.
    synchronized boolean anyWaitsForResources() {
        int left = CHILDREN_LISTED_MAX;
        for (ChildCall<?> child = first; child != null && left-- > 0; child = child.nextSibling) {
            if (child.waitsInQueue()
                    && !child.call().placement().rules().resources().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Counts the children, if there were any.
    ///
    /// @param hasEnded whether the parent has ended, which cancels the unfinished ones
    synchronized Optional<FanOut> fanOut(int attempt, boolean hasEnded) {
        return Optional.ofNullable(counts).map(it -> it.with(hasEnded ? List.of() : all(), attempt));
    }

    synchronized boolean hasHadAny() {
        return counts != null;
    }

    synchronized boolean isEmpty() {
        return first == null;
    }

    /// Cancels the children, and takes no further one.
    void end() {
        synchronized (this) {
            ended = true;
        }
        all().forEach(ChildCall::cancel);
    }

    synchronized boolean areSettled() {
        return unsettled == 0;
    }

    /// Runs an action when all children are settled. It gets a thread, because it may settle the parent's parent, and
    /// so on, deeper than a stack.
    synchronized void whenSettled(Runnable action) {
        if (unsettled == 0) {
            Thread.startVirtualThread(action);
        } else {
            whenSettled = action;
        }
    }

    private synchronized void settled() {
        @Nullable Runnable action = whenSettled;
        if (--unsettled == 0 && action != null) {
            whenSettled = null;
            Thread.startVirtualThread(action);
        }
    }
}
