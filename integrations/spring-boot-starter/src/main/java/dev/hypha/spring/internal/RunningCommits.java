package dev.hypha.spring.internal;

import dev.hypha.Cancellation;
import dev.hypha.TaskContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Delays the interrupt of a call while one of its transactions commits. The interrupt would close the connection,
/// and the call would be reported as stopped although the database commits.
final class RunningCommits {
    /// After this time the node interrupts the call without waiting for its listeners.
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private final Set<Object> transactions = new HashSet<>();
    private final Cancellation cancellation = TaskContext.current().cancellation();
    private boolean stopping;

    private RunningCommits() {}

    static RunningCommits ofCurrentCall() {
        RunningCommits commits = new RunningCommits();
        commits.cancellation.onRequest(commits::stopAndWait);
        return commits;
    }

    /// Records the start of a commit.
    ///
    /// @return false if the interrupt may already be on its way
    boolean begin(Object transaction) {
        if (cancellation.isRequested()) { // a durable call that is unloaded runs no listener
            return false;
        }
        synchronized (this) {
            return !stopping && transactions.add(transaction);
        }
    }

    synchronized void end(Object transaction) {
        if (transactions.remove(transaction)) {
            notifyAll();
        }
    }

    private synchronized void stopAndWait() {
        stopping = true;
        long end = System.nanoTime() + WAIT_MAX.toNanos();
        try {
            for (long left = WAIT_MAX.toNanos(); left > 0 && !transactions.isEmpty(); left = end - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
