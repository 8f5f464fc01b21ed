package dev.hypha.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The locks of a running call, which are released when it ends. For coordination, not for applications.
public final class TaskLocks {
    private final Execution execution;
    private final Set<Taken> taken = new LinkedHashSet<>();
    private boolean ended;

    /// A lock that the call has taken.
    ///
    /// @param lock its name
    /// @param token its fencing token
    /// @param release begins to release it; must not block
    public record Taken(String lock, long token, Runnable release) {}

    TaskLocks(Execution execution, boolean ended) {
        this.execution = execution;
        this.ended = ended;
    }

    /// The locks of the call that runs on this thread.
    ///
    /// @return empty outside of a call
    public static Optional<TaskLocks> current() {
        return Optional.ofNullable(Execution.currentOrNull())
                .map(running -> running.family().locks(running));
    }

    /// Adds a lock. If the call has already ended, the lock is released immediately.
    ///
    /// @param lock the lock
    public void add(Taken lock) {
        synchronized (this) {
            if (!ended) {
                taken.add(lock);
                return;
            }
        }
        lock.release().run();
    }

    /// Removes a lock that was released.
    ///
    /// @param lock the lock
    public synchronized void remove(Taken lock) {
        taken.remove(lock);
    }

    /// Whether the call has ended without its function, which may still work under its locks.
    ///
    /// @return true also for a function that has returned since
    public boolean isAbandoned() {
        return execution.family().isAbandoned;
    }

    /// Gives the call's slot to other calls while it waits for a lock. Otherwise waiters could fill the node, and
    /// the holder's children could not start.
    ///
    /// @return takes the slot back
    public Runnable lendSlot() {
        execution.blocked();
        return execution::unblocked;
    }

    synchronized OptionalLong token(String lock) {
        return taken.stream()
                .filter(each -> each.lock().equals(lock))
                .mapToLong(Taken::token)
                .max();
    }

    void end() {
        List<Taken> left;
        synchronized (this) {
            ended = true;
            left = List.copyOf(taken);
        }
        left.forEach(each -> each.release().run());
    }
}
