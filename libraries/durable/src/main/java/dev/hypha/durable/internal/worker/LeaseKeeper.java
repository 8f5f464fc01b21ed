package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the lease of a worker. One thread renews it. Another one, which never waits for the database, stops the
/// worker's calls when two thirds of the lease have passed without a renewal, so that they end before others take
/// over.
final class LeaseKeeper {
    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final int RENEWALS_PER_LEASE = 5;

    private final WorkerContext context;
    private final Runnable lapsed;
    private final Runnable valid;
    private final TroubleLog trouble;
    private final Alarm renewer = new Alarm();
    private final Alarm watchdog = new Alarm();
    private volatile @Nullable Term term;
    private volatile boolean reachable;
    private volatile boolean stopped;

    /// Times are those of `System.nanoTime()`.
    ///
    /// @param since from when all renewals have succeeded in time
    private record Term(long lease, long since, long validUntil) {
        boolean isValid() {
            return System.nanoTime() - validUntil < 0;
        }
    }

    /// @param lapsed stops all runs
    /// @param valid runs when calls may be claimed again
    LeaseKeeper(WorkerContext context, Runnable lapsed, Runnable valid) {
        this.context = context;
        this.lapsed = lapsed;
        this.valid = valid;
        this.trouble = new TroubleLog(context.node());
    }

    void start() {
        context.startThread("lease", this::renewAlways);
        context.startThread("watchdog", this::watch);
    }

    /// The number of the lease, if calls may start under it.
    OptionalLong current() {
        @Nullable Term now = term;
        return now != null && now.isValid() ? OptionalLong.of(now.lease()) : OptionalLong.empty();
    }

    /// Whether this worker may end the leases of others. After an outage of the database all leases have expired, and
    /// their workers get time to renew them, and to report the calls that have ended meanwhile.
    boolean mayJudgeOthers() {
        @Nullable Term now = term;
        return reachable
                && now != null
                && now.isValid()
                && System.nanoTime() - now.since() > context.lease().toNanos() / 3;
    }

    boolean isReachable() {
        return reachable;
    }

    private void renewAlways() {
        long pause = context.lease().toNanos() / RENEWALS_PER_LEASE;
        while (!stopped) {
            try {
                renew();
                if (trouble.over()) {
                    LOG.info("node {} can use its store of durable calls again", context.node());
                }
                renewer.await(pause);
            } catch (DurableException e) {
                reachable = false;
                if (!stopped) {
                    trouble.failed(e);
                }
                renewer.await(Math.min(pause, Worker.POLL_NANOS));
            }
        }
    }

    private void renew() {
        DurableStore store = context.open();
        @Nullable Term before = term;
        long asked = System.nanoTime(); // the database counts from a later moment
        long lease;
        if (before == null) {
            long[] functions = context.host().runnable().stream()
                    .mapToLong(FunctionDescriptor::id)
                    .toArray();
            lease = store.leases().take(context.node().name(), context.lease(), functions);
        } else if (store.leases().renew(before.lease(), context.lease())) {
            lease = before.lease();
        } else {
            term = null;
            if (!stopped) {
                warn("has lost its lease");
                lapsed.run();
            }
            renewer.ring();
            return;
        }
        long since = before != null && reachable && before.isValid() ? before.since() : System.nanoTime();
        term = new Term(lease, since, asked + context.lease().toNanos() / 3 * 2);
        reachable = true;
        watchdog.ring();
        valid.run();
    }

    private void watch() {
        while (!stopped) {
            @Nullable Term now = term;
            if (now != null && now.isValid()) {
                watchdog.await(now.validUntil() - System.nanoTime());
                continue;
            }
            if (now != null) {
                warn("could not renew its lease in time");
                lapsed.run();
            }
            watchdog.await(Long.MAX_VALUE / 2);
        }
    }

    private void warn(String what) {
        LOG.warn(
                "HYP-DUR-016 node {} {}, and stops its durable calls. Idempotent ones run again, others end as Lost."
                        + " Look for an outage of the database or a pause of this process, or raise durable.lease ({})",
                context.node(),
                what,
                Durations.text(context.lease()));
    }

    /// Ends the lease in the store too.
    void release() {
        stop();
        @Nullable Term last = term;
        if (last != null) {
            context.open().leases().release(last.lease());
        }
    }

    void stop() {
        stopped = true;
        renewer.ring();
        watchdog.ring();
    }
}
