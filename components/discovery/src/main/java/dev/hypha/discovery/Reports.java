package dev.hypha.discovery;

import dev.hypha.discovery.Discovery.Candidate;
import dev.hypha.discovery.Discovery.Listener;
import dev.hypha.discovery.Discovery.Self;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Calls a listener as [Discovery] specifies: one call at a time, only with changes, and never after [#close].
///
/// If another thread is calling the listener, new reports are queued for that thread, and the caller continues. Only
/// [#close] waits for a listener, so discoveries can be nested and closed from anywhere without a deadlock.
final class Reports {
    private static final Logger LOG = NodeLog.of(Reports.class);

    private final Self self;
    private final Listener listener;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private final Deque<Runnable> news = new ArrayDeque<>();
    private final Map<String, DiscoveryProblem> reported = new HashMap<>();
    private @Nullable Set<Candidate> last;
    private @Nullable Thread calling;
    private boolean closed;

    Reports(Self self, Listener listener) {
        this.self = self;
        this.listener = listener;
    }

    /// Reports the complete current result in this order, without this node itself.
    void found(Collection<Candidate> all) {
        prepareFound(all);
        tell();
    }

    /// Queues the result without calling the listener, for callers that hold a lock. They call [#tell] afterwards.
    void prepareFound(Collection<Candidate> all) {
        Set<Candidate> others = new LinkedHashSet<>();
        for (Candidate candidate : all) {
            if (!isSelf(candidate)) {
                others.add(candidate);
            }
        }
        lock.lock();
        try {
            if (closed || others.equals(last)) {
                return;
            }
            last = others;
            news.add(() -> listener.found(Collections.unmodifiableSet(others)));
        } finally {
            lock.unlock();
        }
    }

    /// Reports a problem, unless it equals the last one of the same activity.
    ///
    /// @param activity the name of one of several parallel activities, such as announcing
    void failed(String activity, DiscoveryProblem problem) {
        prepareFailed(activity, problem);
        tell();
    }

    /// Queues the problem without calling the listener.
    void prepareFailed(String activity, DiscoveryProblem problem) {
        lock.lock();
        try {
            if (!closed && !problem.equals(reported.put(activity, problem))) {
                news.add(() -> listener.failed(problem));
            }
        } finally {
            lock.unlock();
        }
    }

    /// Notes that an activity has succeeded. If its last problem occurs again, it is reported again.
    void succeeded(String activity) {
        lock.lock();
        try {
            reported.remove(activity);
        } finally {
            lock.unlock();
        }
    }

    /// Ends the reports. Waits for a running call of the listener, unless the listener itself calls this method.
    void close() {
        lock.lock();
        try {
            closed = true;
            news.clear();
            while (calling != null && !calling.equals(Thread.currentThread())) {
                idle.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Calls the listener with all queued reports, unless another thread does so already.
    void tell() {
        lock.lock();
        try {
            if (calling != null) {
                return;
            }
            calling = Thread.currentThread();
        } finally {
            lock.unlock();
        }
        for (Runnable next = next(); next != null; next = next()) {
            call(next);
        }
    }

    private @Nullable Runnable next() {
        lock.lock();
        try {
            Runnable next = news.poll();
            if (next == null) {
                calling = null;
                idle.signalAll();
            }
            return next;
        } finally {
            lock.unlock();
        }
    }

    private boolean isSelf(Candidate candidate) {
        List<String> endpoints = self.endpoints();
        return endpoints.contains(candidate.endpoint())
                || candidate.node().filter(self.node()::equals).isPresent();
    }

    /// Calls the listener. An exception that it throws is its own bug, and must not end the discovery.
    private static void call(Runnable one) {
        try {
            one.run();
        } catch (RuntimeException e) {
            LOG.warn("a discovery listener failed", e);
        }
    }
}
