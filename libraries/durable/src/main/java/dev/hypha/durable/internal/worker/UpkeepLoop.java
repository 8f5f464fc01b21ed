package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Upkeep;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Takes over the calls of lost workers, fires schedules, and deletes what has expired.
final class UpkeepLoop {
    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final long PERIOD_NANOS = Duration.ofMillis(500).toNanos();
    private static final long COUNT_PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    private final WorkerContext context;
    private final LeaseKeeper lease;
    private final TroubleLog trouble;
    private final TroubleLog damage;
    private final Alarm alarm = new Alarm();
    private volatile long countAt = System.nanoTime();
    private volatile long deadLetters;
    private volatile boolean stopped;

    UpkeepLoop(WorkerContext context, LeaseKeeper lease) {
        this.context = context;
        this.lease = lease;
        this.trouble = new TroubleLog(context.node());
        this.damage = new TroubleLog(context.node());
    }

    void start() {
        context.startThread("upkeep", () -> {
            while (!stopped) {
                alarm.await(lease.current().isPresent() && turn() ? 0 : PERIOD_NANOS);
            }
        });
    }

    /// Does all its work now, also what it does seldom.
    void wake() {
        countAt = System.nanoTime();
        alarm.ring();
    }

    long deadLetters() {
        return deadLetters;
    }

    /// Returns whether work may be left.
    private boolean turn() {
        DurableStore store = context.open();
        Upkeep upkeep = store.upkeep();
        int released = attempt(() -> recover(upkeep))
                + attempt(() -> store.schedules().fire(damage::failed))
                + attempt(upkeep::expire);
        if (released > 0) {
            context.cluster().wakeAll();
        }
        int forgotten = attempt(() -> upkeep.forget(context.retention()));
        if (System.nanoTime() - countAt >= 0) {
            countAt = System.nanoTime() + COUNT_PERIOD_NANOS;
            var _ = attempt(() -> {
                upkeep.tidy();
                deadLetters = store.queries().deadLetters();
                return 0;
            });
        }
        return released + forgotten > 0;
    }

    private int recover(Upkeep upkeep) {
        if (lease.mayJudgeOthers()) {
            for (String lost : upkeep.endExpiredLeases()) {
                LOG.info("the lease of node {} has expired; its durable calls are taken over", lost);
            }
        }
        return upkeep.recover();
    }

    /// Lets one kind of work fail without the others.
    private int attempt(Supplier<Integer> work) {
        try {
            return stopped || !lease.isReachable() ? 0 : work.get();
        } catch (DurableException e) {
            if (!stopped && lease.isReachable()) {
                trouble.failed(e);
            }
            return 0;
        }
    }

    void stop() {
        stopped = true;
        alarm.ring();
    }
}
