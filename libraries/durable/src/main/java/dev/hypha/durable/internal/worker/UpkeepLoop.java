package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Limits;
import dev.hypha.durable.internal.store.Upkeep;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.OnceLog;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Takes over the calls of lost workers, fires schedules, begins compensations, and deletes what has expired.
final class UpkeepLoop {
    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final long PERIOD_NANOS = Duration.ofMillis(500).toNanos();
    private static final long COUNT_PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int COUNT_PAUSE_TIMES_COST = 20;

    /// A process may define its limits a moment after its start.
    private static final Duration UNDEFINED_PATIENCE = Duration.ofSeconds(30);

    private final WorkerContext context;
    private final LeaseKeeper lease;
    private final TroubleLog trouble;
    private final TroubleLog damage;
    private final Sweeper sweeper;
    private final OnceLog undefined = new OnceLog(Worker.class);
    private final Alarm alarm = new Alarm();
    private volatile long countAt = System.nanoTime();
    private volatile long deadLetters;
    private volatile long oldestHeldSeconds;
    private volatile boolean stopped;

    UpkeepLoop(WorkerContext context, LeaseKeeper lease, Sweeper sweeper) {
        this.context = context;
        this.lease = lease;
        this.sweeper = sweeper;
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
                + attempt(upkeep::expire)
                + attempt(store.undoing()::advanceWaiting)
                + attempt(store.lentKeys()::lend)
                + attempt(() -> store.successors().startDue(damage::failed))
                + attempt(() -> sweeper.turn(store) ? 1 : 0);
        if (released > 0) {
            context.cluster().wakeAll();
        }
        int forgotten = attempt(() -> upkeep.forget(context.retention())) + attempt(store.deletedCalls()::removeUndone);
        if (System.nanoTime() - countAt >= 0) {
            long began = System.nanoTime();
            countAt = began + COUNT_PERIOD_NANOS;
            var _ = attempt(() -> {
                long[] ended = store.unreadMessages().endedWithNotices();
                RunWarnings.checkUnread(store, ended);
                store.unreadMessages().dropNotices(ended);
                upkeep.tidy();
                deadLetters = store.queries().deadLetters();
                checkLimits(store.limits());
                return 0;
            });
            long pause = (System.nanoTime() - began) * COUNT_PAUSE_TIMES_COST;
            if (pause > COUNT_PERIOD_NANOS) {
                countAt = began + pause;
            }
        }
        return released + forgotten > 0;
    }

    long oldestHeldSeconds() {
        return oldestHeldSeconds;
    }

    private void checkLimits(Limits limits) {
        Map<String, Duration> held = limits.oldestHeld();
        oldestHeldSeconds =
                held.values().stream().mapToLong(Duration::toSeconds).max().orElse(0);
        Set<String> defined = held.isEmpty() ? Set.of() : limits.all().keySet();
        held.forEach((name, age) -> {
            if (!defined.contains(name) && age.compareTo(UNDEFINED_PATIENCE) > 0) {
                undefined.warn(
                        name,
                        "HYP-DUR-024 durable calls wait for the limit '" + name + "', which is not defined; there are "
                                + defined + ". Define it with Durable.limit");
            }
        });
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
