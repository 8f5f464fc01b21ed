package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.store.Claims;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Limits;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/// Runs the durable calls that fit one node.
///
/// One thread does all the talking with the store about calls, in turns:
/// 1. It records the reports of runs that have ended.
/// 2. Four times a second, or when woken, it looks for due calls, signals, cancellations and the store's time.
/// 3. It lets limited calls become ready.
/// 4. It claims as many calls as there are free slots and the node has room for, and starts them at once.
///
/// A turn that fails claims nothing, so a worker never has more unrecorded calls than slots. The next turn compares
/// the store's list of this worker's calls with its own, because the answer to a claim may have been lost.
public final class Worker {
    static final long POLL_NANOS = Duration.ofMillis(250).toNanos();

    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final long COLLECT_NANOS = Duration.ofMillis(2).toNanos();
    private static final long ROOM_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
    /// A processor can become free without any durable call ending. Asking the node for room does not use the
    /// store.
    private static final long ROOM_PAUSE_MAX_NANOS = Duration.ofMillis(10).toNanos();
    /// With thousands of queues, asking takes time itself.
    private static final long ROOM_PAUSE_PER_QUEUE_NANOS = 100_000;

    /// Under an old snapshot, a look reads the index entries of all calls that have ended since.
    private static final int PAUSE_TIMES_COST = 10;

    private static final long LOOK_PAUSE_MAX_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long RECONCILE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

    private final WorkerContext context;
    private final Alarm alarm = new Alarm();
    private final Runs runs;
    private final LeaseKeeper leases;
    private final UpkeepLoop upkeep;
    private final Recorder recorder;
    private final Claimer claimer;
    private final StuckSlots stuckSlots;
    private final TroubleLog trouble;
    private final CountDownLatch left = new CountDownLatch(1);

    // What other threads ask for.
    private final Set<Long> hints = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean lookWanted = new AtomicBoolean();
    private final AtomicBoolean admitWanted = new AtomicBoolean();
    private volatile boolean leaving;
    private volatile boolean stopped;
    private volatile long oldestDueSeconds;

    // Used by the worker's thread. Times are those of System.nanoTime().
    private final Set<Long> notices = new HashSet<>();
    private final Set<Long> freedKeys = new HashSet<>();
    private long lookedAt = System.nanoTime();
    private long lookAt = lookedAt;
    private long reconcileAt = lookedAt + RECONCILE_NANOS;
    private long roomPause = ROOM_PAUSE_NANOS;

    public Worker(WorkerContext context) {
        this.context = context;
        this.runs = new Runs(context, alarm);
        this.leases = new LeaseKeeper(context, () -> runs.all().forEach(Run::handBack), alarm::ring);
        this.upkeep = new UpkeepLoop(context, leases, new Sweeper(runs::codeOf));
        this.recorder = new Recorder(context, runs);
        this.claimer = new Claimer(context, runs, leases, recorder);
        this.stuckSlots = new StuckSlots(runs);
        this.trouble = new TroubleLog(context.node());
    }

    public void start(ServiceMetrics metrics) {
        metrics.provide("hypha.durable.oldest.due", () -> oldestDueSeconds);
        metrics.provide("hypha.durable.oldest.held", upkeep::oldestHeldSeconds);
        metrics.provide("hypha.durable.dead.letters", upkeep::deadLetters);
        metrics.provide("hypha.durable.store.up", () -> leases.isReachable() ? 1 : 0);
        metrics.provide("hypha.durable.running", runs::running);
        metrics.provide("hypha.durable.waiting", runs.waiting()::get);
        metrics.provideEach("hypha.durable.runs", recorder::counts);
        context.host().whenRetired(() -> {
            runs.retire();
            upkeep.stop();
        });
        leases.start();
        upkeep.start();
        context.startThread("worker", this::work);
    }

    /// Whether a call of a function would probably start here at once.
    public boolean hasRoomFor(long function) {
        return runs.hasFreeSlot() && !runs.isRetired() && claimer.hasRoomFor(function);
    }

    /// Tells that a call was added to a queue, and is due.
    public void wakeFor(long queue) {
        if (leases.isReachable()) { // else they would pile up
            hints.add(queue);
            alarm.ring();
        }
    }

    /// Tells that a limited call is due.
    public void wakeForLimits() {
        admitWanted.set(true);
        alarm.ring();
    }

    /// Tells that anything else has changed.
    public void wake() {
        lookWanted.set(true);
        alarm.ring();
    }

    /// Tells that the store's clock has jumped.
    public void wakeForTime() {
        upkeep.wake();
        wake();
    }

    private void work() {
        while (!stopped) {
            long pause;
            try {
                runs.collect(COLLECT_NANOS);
                pause = turn();
            } catch (DurableException e) {
                if (!stopped && leases.isReachable()) { // else the lease's thread has said so
                    trouble.failed(e);
                }
                reconcileAt = System.nanoTime();
                lookWanted.set(true);
                LockSupport.parkNanos(POLL_NANOS); // not the alarm, which every submission rings
                pause = 0;
            }
            alarm.await(pause);
        }
    }

    /// Returns how long to wait if nothing happens.
    private long turn() {
        OptionalLong lease = leases.current();
        if (lease.isEmpty() && runs.all().isEmpty()) {
            if (leaving) {
                left.countDown();
            }
            return POLL_NANOS;
        }
        DurableStore store = context.open();
        Recorder.Effects effects = recorder.recordReports(store);
        if (effects.requeued() || (!effects.freedKeys().isEmpty() && runs.isRetired())) {
            context.cluster().wakeAll();
        }
        if (lease.isEmpty()) {
            return leaving && runs.all().isEmpty() ? 0 : POLL_NANOS;
        }
        if (leaving || System.nanoTime() - reconcileAt >= 0) {
            reconcile(store, lease.getAsLong());
        }
        if (leaving && runs.all().isEmpty()) {
            leases.release();
            stopped = true;
            left.countDown();
            return 0;
        }
        freedKeys.addAll(effects.freedKeys());
        claimer.ended(effects);
        if (!effects.ran().isEmpty()) {
            roomPause = ROOM_PAUSE_NANOS; // a call frees its processor a moment after it has reported
        }
        if (claimer.takeSuspectEnded()) {
            lookWanted.set(true);
        }
        if (lookWanted.getAndSet(false) || untilLook() <= 0) {
            look(store, lease.getAsLong());
        }
        return runs.isRetired() || context.cluster().isRefused() ? untilLook() : claim(store, lease.getAsLong());
    }

    private long claim(DurableStore store, long lease) {
        for (Long queue : List.copyOf(hints)) {
            hints.remove(queue);
            claimer.mayHaveCalls(queue);
        }
        if (admitWanted.getAndSet(false) || waitsForAdmission()) {
            freedKeys.clear();
            Limits.Admitted admitted = store.limits().admit();
            admitted.queues().forEach(claimer::mayHaveCalls);
            admitted.nextMillis().ifPresent(millis -> lookAfter(System.nanoTime(), millis));
            if (admitted.more()) {
                wakeForLimits();
            }
        }
        Claimer.Result result = claimer.claim(store, lease);
        long pause = roomPause;
        long pauseMax = Math.max(ROOM_PAUSE_MAX_NANOS, claimer.dueQueues() * ROOM_PAUSE_PER_QUEUE_NANOS);
        roomPause = result == Claimer.Result.NO_ROOM ? Math.min(pause * 2, pauseMax) : ROOM_PAUSE_NANOS;
        return switch (result) {
            case MORE -> 0;
            case NO_ROOM -> Math.min(pause, untilLook());
            case DONE -> waitsForAdmission() ? 0 : untilLook();
        };
    }

    /// The next calls of freed keys would stand behind those that are still due. So they are admitted together when a
    /// queue runs out, or at the next look.
    private boolean waitsForAdmission() {
        return !claimer.mayAllHaveCalls(freedKeys);
    }

    private long untilLook() {
        runs.nextTimer().ifPresent(expires -> lookAfter(lookedAt, expires - runs.storeTime()));
        return lookAt - System.nanoTime();
    }

    /// Brings the next look forward, if necessary.
    private void lookAfter(long nanos, long millis) {
        long at = nanos + Math.min(TimeUnit.MILLISECONDS.toNanos(Math.max(1, millis)), LOOK_PAUSE_MAX_NANOS);
        if (at - lookAt < 0) {
            lookAt = at;
        }
    }

    private void look(DurableStore store, long lease) {
        recorder.recordNotes(store);
        recorder.retryPostponed(store);
        long began = System.nanoTime();
        Claims.Look look = store.claims().look(lease);
        lookedAt = System.nanoTime();
        lookAt = lookedAt + Math.clamp((lookedAt - began) * PAUSE_TIMES_COST, POLL_NANOS, LOOK_PAUSE_MAX_NANOS);
        if (look.parkedHaveNotices() && store.parking().takeNotices()) {
            context.cluster().wakeAll();
        }
        oldestDueSeconds = look.oldestDue().toSeconds();
        runs.fireTimers(look.now());
        stuckSlots.look(look.now());
        runs.budget().trim(lookedAt).forEach(Parent::park);
        for (long first : look.queues().values()) {
            if (first > look.now()) {
                lookAfter(lookedAt, first - look.now());
            }
        }
        look.limitsDue().ifPresent(first -> {
            if (first > look.now()) {
                lookAfter(lookedAt, first - look.now());
            } else {
                admitWanted.set(true);
            }
        });
        notices.addAll(look.notices());
        deliverNotices(store);
        claimer.update(look);
    }

    /// The notices stay here until they are delivered, because the store may have deleted them without an answer.
    private void deliverNotices(DurableStore store) {
        if (notices.isEmpty()) {
            return;
        }
        for (long cancelled : store.claims().takeNotices(notices)) {
            runs.find(cancelled).ifPresent(it -> {
                if (it.isRepeatable() && store.compensations().hasCarried(cancelled)) {
                    it.replay().cancelAfterFirstStep();
                } else {
                    it.replay().cancel();
                }
            });
        }
        notices.forEach(seq -> runs.find(seq).ifPresent(Run::notice));
        notices.clear();
    }

    /// Hands back the calls whose claim was never answered, and stops those that the store has taken away. It is
    /// repeated, because a claim that has timed out here may still commit there.
    private void reconcile(DurableStore store, long lease) {
        Map<RunId, Boolean> owned = store.claims().owned(lease);
        List<Report> unknown = new ArrayList<>();
        Set<Long> reserved = new HashSet<>();
        owned.forEach((run, isRunning) -> {
            if (!isRunning) {
                reserved.add(run.seq());
            } else if (runs.find(run.seq()).filter(it -> it.runId().equals(run)).isEmpty()) {
                unknown.add(new Report.HandedBack(run, false));
            }
        });
        runs.all().stream().filter(each -> !owned.containsKey(each.runId())).forEach(Run::handBack);
        if (!unknown.isEmpty()) {
            var _ = store.reports().record(unknown);
            context.cluster().wakeAll();
        }
        claimer.reconcile(store, lease, reserved);
        reconcileAt = System.nanoTime() + RECONCILE_NANOS;
    }

    /// Records the last reports and ends the lease. Called after the node has drained.
    public void leave() {
        leaving = true;
        alarm.ring();
        try {
            if (!left.await(LEAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn(
                        "HYP-DUR-016 node {} leaves, but could not report {} durable calls to its store. When its lease"
                                + " has expired, idempotent ones run again, and others end as Lost",
                        context.node(),
                        runs.all().size());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Ends all threads without another write.
    public void stop() {
        stopped = true;
        runs.stop();
        leases.stop();
        upkeep.stop();
        alarm.ring();
    }
}
