package dev.hypha.jobs.internal;

import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A copy of a master's jobs, which a thread keeps current. Readers of the copy do not stall while a lost master is
/// replaced. Thread-safe.
///
/// @param <J> what is kept of each job
public final class MasterWatch<J> implements AutoCloseable {
    /// The age from which the copy counts as old. A question should not be repeated for longer.
    public static final Duration STALE = Duration.ofSeconds(10);

    /// The time between two searches for a master.
    public static final Duration SEARCH_PERIOD = Duration.ofSeconds(1);

    /// How long a job stays listed that no master reports. A new master first has to learn of its jobs.
    static final Duration FORGETTING = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Map<String, Entry<J>> entries = new ConcurrentHashMap<>();
    private volatile long answeredNanos;
    private volatile String trouble = "";
    private volatile @Nullable BackgroundLoop loop;
    private boolean answers;

    /// The master of one kind of job.
    public interface Source {
        /// Whether a node runs a master. This must not call the functions of jobs: such calls would time out in the
        /// queues of full nodes and count as failures, even in a cluster that never runs a job.
        boolean hasMaster() throws InterruptedException;

        /// Asks the master for all jobs, and passes each to [MasterWatch#record]. Throws if it gets no answer.
        void refresh(long askedNanos) throws InterruptedException;
    }

    /// Why the copy is old.
    ///
    /// @param trouble the last failure; empty if there was none
    public record Staleness(Duration age, String trouble) {}

    private record Entry<J>(J job, long askedNanos) {}

    /// Creates an empty copy.
    ///
    /// @param nanoTime a clock such as [System#nanoTime]
    public MasterWatch(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.answeredNanos = nanoTime.getAsLong();
    }

    /// Starts the thread.
    ///
    /// @param period the time between two questions while a master answers
    public void start(String threadName, Duration period, Source source) {
        loop = new BackgroundLoop(threadName, () -> {
                    answers = poll(source, answers);
                    return answers ? period : SEARCH_PERIOD;
                })
                .start();
    }

    /// Updates the copy once, and returns whether a master has answered.
    boolean poll(Source source, boolean hasAnsweredBefore) throws InterruptedException {
        if (!hasAnsweredBefore && !source.hasMaster()) {
            forgetUnreported(nanoTime.getAsLong());
            if (entries.isEmpty()) { // a cluster without jobs needs no master
                markCurrent();
            }
            return false;
        }
        long asked = nanoTime.getAsLong();
        try {
            source.refresh(asked);
        } catch (IllegalStateException closed) {
            throw closed;
        } catch (RuntimeException e) {
            trouble = String.valueOf(e.getMessage());
            return false;
        }
        forgetUnreported(asked);
        markCurrent();
        return true;
    }

    private void markCurrent() {
        answeredNanos = nanoTime.getAsLong();
        trouble = "";
    }

    private synchronized void forgetUnreported(long nowNanos) {
        entries.values().removeIf(entry -> nowNanos - entry.askedNanos > FORGETTING.toNanos());
    }

    /// Records an answer about a job, unless the answer to a later question is known.
    ///
    /// @param askedNanos when the question was asked
    /// @param update makes what is kept from what was kept before; it must not block
    /// @return what is kept now
    public synchronized J record(String id, long askedNanos, Function<Optional<J>, J> update) {
        @Nullable Entry<J> known = entries.get(id);
        if (known != null && askedNanos - known.askedNanos < 0) {
            return known.job;
        }
        J job = update.apply(job(id));
        entries.put(id, new Entry<>(job, askedNanos));
        return job;
    }

    /// The job with an id, if the copy has it.
    public Optional<J> job(String id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::job);
    }

    /// All jobs, in any order.
    public List<J> jobs() {
        return entries.values().stream().map(Entry::job).toList();
    }

    /// Why the copy is old, if it is.
    public Optional<Staleness> staleness() {
        Duration age = Duration.ofNanos(nanoTime.getAsLong() - answeredNanos);
        return age.compareTo(STALE) < 0 ? Optional.empty() : Optional.of(new Staleness(age, trouble));
    }

    /// Stops the thread.
    @Override
    public void close() {
        @Nullable BackgroundLoop started = loop;
        if (started != null) {
            started.close();
        }
    }
}
