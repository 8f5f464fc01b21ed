package dev.hypha.sql.duckdb.internal.process;

import dev.hypha.Progress;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.internal.Deadline;
import dev.hypha.sql.internal.SqlSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lends a bounded number of children, each to one query at a time. It starts them when they are needed, and ends
/// them after five idle minutes. Thread safe.
public final class ChildPool implements AutoCloseable {
    private static final Duration IDLE_MAX = Duration.ofMinutes(5);

    private final SqlSettings settings;
    private final Supplier<Path> folder;
    private final Semaphore free;
    private final Set<ChildProcess> all = new HashSet<>();
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final LongAdder lent = new LongAdder();
    private final LongAdder killed = new LongAdder();
    private @Nullable ChildCommand command;
    private boolean closed;

    private record Idle(ChildProcess child, Thread timer) {}

    /// @param folder is asked only when a child starts
    public ChildPool(SqlSettings settings, Supplier<Path> folder) {
        this.settings = settings;
        this.folder = folder;
        this.free = new Semaphore(settings.engines(), true);
    }

    /// Starts a child for the first query, and does not wait for it.
    public void prestart() {
        keep(take());
    }

    /// Waits for a child.
    ///
    /// @param progress receives how far the session's statements are
    public Session borrow(Deadline deadline, Consumer<Progress> progress) throws InterruptedException {
        if (!free.tryAcquire(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
            throw deadline.passed(" while it waited for " + settings.engines() + " other queries (sql.engines)");
        }
        try {
            lent.increment();
            return new Session(this, take(), settings, deadline, progress);
        } catch (RuntimeException e) {
            free.release();
            throw e;
        }
    }

    private synchronized ChildProcess take() {
        if (closed) {
            throw SqlException.Kind.ENGINE.because("the engine is closed");
        }
        for (Idle each = idle.pollLast(); each != null; each = idle.pollLast()) {
            each.timer.interrupt();
            if (each.child.isAlive()) {
                return each.child;
            }
            end(each.child);
        }
        try {
            if (command == null) {
                command = new ChildCommand(settings, folder.get());
            }
            ChildProcess child = new ChildProcess(command, folder.get());
            all.add(child);
            return child;
        } catch (IOException | UncheckedIOException e) {
            throw SqlException.Kind.ENGINE.because("the process of the query cannot start (" + e.getMessage()
                    + "); it needs a folder that it can write, sql.folder");
        }
    }

    /// @param usable whether it has ended all that it was asked, and has a new database
    void giveBack(ChildProcess child, boolean usable) {
        if (usable) {
            keep(child);
        } else {
            killed.increment();
            end(child);
        }
        free.release();
    }

    private synchronized void keep(ChildProcess child) {
        if (!closed) {
            Thread timer = Thread.ofVirtual().name("hypha-sql-idle").unstarted(() -> endLater(child));
            idle.add(new Idle(child, timer));
            timer.start();
        }
    }

    private void endLater(ChildProcess child) {
        try {
            Thread.sleep(IDLE_MAX);
        } catch (InterruptedException e) {
            return; // a query has taken it
        }
        synchronized (this) {
            if (idle.remove(new Idle(child, Thread.currentThread()))) {
                end(child);
            }
        }
    }

    private void end(ChildProcess child) {
        child.kill();
        synchronized (this) {
            all.remove(child);
        }
    }

    public synchronized int processes() {
        return all.size();
    }

    public long lent() {
        return lent.sum();
    }

    public long killed() {
        return killed.sum();
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(each -> each.timer.interrupt());
        idle.clear();
        List.copyOf(all).forEach(this::end);
    }
}
