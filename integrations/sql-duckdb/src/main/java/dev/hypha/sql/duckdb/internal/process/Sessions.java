package dev.hypha.sql.duckdb.internal.process;

import dev.hypha.Progress;
import dev.hypha.core.internal.children.ChildKind;
import dev.hypha.core.internal.children.ChildPool;
import dev.hypha.core.internal.children.Dismissal;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.internal.Deadline;
import dev.hypha.sql.internal.SqlSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lends a bounded number of children, each to one query at a time. Thread safe.
public final class Sessions implements AutoCloseable {
    private final SqlSettings settings;
    private final Supplier<Path> folder;

    /// `sql.engines` bounds the children, and so their memory.
    private final ChildPool<EngineProcess> pool =
            new ChildPool<>(ChildPool.NO_BUDGET, Duration.ofMinutes(5), Duration.ZERO);

    private final EngineKind kind = new EngineKind();
    private final LongAdder lent = new LongAdder();
    private final LongAdder killed = new LongAdder();

    private final class EngineKind implements ChildKind<EngineProcess> {
        private @Nullable ChildCommand command;

        @Override
        public long memoryBytes() {
            return settings.memoryBytes();
        }

        @Override
        public int childrenMax() {
            return settings.engines();
        }

        @Override
        public synchronized EngineProcess start(Map<String, List<Integer>> units) throws IOException {
            if (command == null) {
                command = new ChildCommand(settings, folder.get());
            }
            return new EngineProcess(command, Files.createTempDirectory(folder.get(), "engine"), memoryBytes());
        }
    }

    /// @param folder is asked only when a child starts
    public Sessions(SqlSettings settings, Supplier<Path> folder) {
        this.settings = settings;
        this.folder = folder;
    }

    /// Starts a child for the first query, and does not wait for it.
    public void prestart() {
        try {
            take(Duration.ZERO).ifPresent(pool::giveBack);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for a child.
    ///
    /// @param progress receives how far the session's statements are
    public Session borrow(Deadline deadline, Consumer<Progress> progress) throws InterruptedException {
        EngineProcess child = take(deadline.remaining())
                .orElseThrow(() ->
                        deadline.passed(" while it waited for " + settings.engines() + " other queries (sql.engines)"));
        lent.increment();
        return new Session(this, child, settings, deadline, progress);
    }

    private Optional<EngineProcess> take(Duration patience) throws InterruptedException {
        try {
            return pool.borrow(kind, patience);
        } catch (RejectedExecutionException e) {
            throw SqlException.Kind.ENGINE.because("the engine is closed");
        } catch (IOException | UncheckedIOException e) {
            throw SqlException.Kind.ENGINE.because("the process of the query cannot start (" + e.getMessage()
                    + "); it needs a folder that it can write, sql.folder");
        }
    }

    /// @param usable whether it has ended all that it was asked, and has a new database
    void giveBack(EngineProcess child, boolean usable) {
        if (usable) {
            pool.giveBack(child);
        } else {
            killed.increment();
            pool.dismiss(child, Dismissal.BROKEN);
        }
    }

    public int processes() {
        return pool.children().size();
    }

    public long lent() {
        return lent.sum();
    }

    public long killed() {
        return killed.sum();
    }

    @Override
    public void close() {
        pool.close();
    }
}
