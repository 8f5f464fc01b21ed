package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.inspection.CoarseClock;
import dev.hypha.core.internal.inspection.FairRing;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's bounded memory of ended tasks. Thread-safe.
///
/// There are five rings, so that frequent tasks cannot displace rare ones: failures, further attempts, long tasks,
/// tasks that took a noticeable time or logged something, and all others. Of the others only the first few of each tick
/// are kept. So a node that runs a million short calls a second only counts nearly all of them, without a lock and
/// without an allocation.
final class TaskHistory {
    static final int RING_SIZE = 1_000;
    private static final int SHORT_TASKS_PER_TICK = 50;
    private static final long NOTABLE_MILLIS = 100;
    private static final long LONG_MILLIS = 10_000;
    private static final int TIMES_KEPT = 32;

    private final FairRing<Kept> failures = new FairRing<>(RING_SIZE);
    private final FairRing<Kept> repeated = new FairRing<>(RING_SIZE);
    private final FairRing<Kept> longOnes = new FairRing<>(RING_SIZE);
    private final FairRing<Kept> notable = new FairRing<>(RING_SIZE);
    private final FairRing<Kept> others = new FairRing<>(RING_SIZE);
    private final Map<String, Totals> totals = new ConcurrentHashMap<>();
    private final Map<String, OnlyCounted> onlyCounted = new ConcurrentHashMap<>();
    private final Map<Long, FailuresOfOrigin> origins = new HashMap<>();
    private long recorded;

    /// Threads may lose each other's decrements, which only keeps a few tasks more.
    private int shortTasksLeft = SHORT_TASKS_PER_TICK;

    private volatile long tickEpochMillis = System.currentTimeMillis();

    /// @param ranUntil by the node's [CoarseClock], so that one run ends where the next begins; empty if it never began
    private record Kept(EndedTask task, @Nullable TaskLog log, Optional<FanOut> fanOut, OptionalInt ranUntil) {
        TaskPast past() {
            return new TaskPast(List.of(task), List.of(), 0).followedBy(log == null ? TaskPast.NONE : TaskPast.of(log));
        }
    }

    /// The successes of one function that were not kept.
    private static final class OnlyCounted {
        final LongAdder count = new LongAdder();
        final LongAdder runMillis = new LongAdder();
        volatile long lastEpochMillis;
    }

    private static final class FailuresOfOrigin {
        int kept;
        long dropped;
    }

    /// The numbers of the kept tasks of one function.
    private static final class Totals {
        final long[] runMillis = new long[TIMES_KEPT];
        long succeeded;
        final FailureCounts failed = new FailureCounts();
        long succeededMillis;

        /// The latest end of a task that a ring has dropped.
        long droppedEpochMillis;

        FunctionActivity.Ended summary() {
            long[] times = Arrays.copyOf(runMillis, (int) Math.min(succeeded, TIMES_KEPT));
            Arrays.sort(times);
            Optional<Duration> usual =
                    times.length == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(times[times.length * 9 / 10]));
            return failed.summary(usual);
        }
    }

    void tick() {
        tickEpochMillis = System.currentTimeMillis();
        shortTasksLeft = SHORT_TASKS_PER_TICK;
    }

    /// Records the end of an execution, before its caller can see the outcome.
    ///
    /// @param failure null for a success
    void ended(Execution execution, @Nullable Failure failure) {
        if (!execution.isListed()) {
            return;
        }
        long runMillis = execution.ownRunMillis();
        boolean isNotable = runMillis >= NOTABLE_MILLIS || TaskLog.of(execution) != null || execution.attempt() > 1;
        if (failure == null && !isNotable && shortTasksLeft <= 0) {
            countOnly(execution.function().name(), runMillis);
        } else if (!isRefusal(failure) && isOfApplication(execution.function().name())) {
            Optional<FanOut> fanOut = Optional.ofNullable(execution.familyOrNull())
                    .flatMap(family -> family.children().fanOut(execution.attempt(), true));
            OptionalInt ranUntil = execution.isStarted()
                    ? OptionalInt.of(execution.host.node().clock().millis())
                    : OptionalInt.empty();
            @Nullable StoredRun run = execution.storedRun();
            boolean isSuspended = run != null && run.isSuspended();
            EndedTask task =
                    EndedTask.of(execution, isSuspended ? EndedTask.Ending.suspension() : EndedTask.Ending.of(failure));
            keep(new Kept(task, log(execution, isSuspended ? null : failure), fanOut, ranUntil), isNotable, runMillis);
        }
    }

    /// Only such functions have totals, which spares their later calls the matching of a pattern.
    private boolean isOfApplication(String function) {
        return totals.containsKey(function) || !FunctionNames.isInternal(function);
    }

    private void countOnly(String function, long runMillis) {
        @Nullable OnlyCounted counted = onlyCounted.get(function); // computeIfAbsent may lock, also for a present key
        if (counted == null) {
            counted = onlyCounted.computeIfAbsent(function, _ -> new OnlyCounted());
        }
        counted.count.increment();
        long tick = tickEpochMillis;
        if (counted.lastEpochMillis < tick) { // so that threads write the shared field only once in a tick
            counted.lastEpochMillis = tick;
        }
        if (runMillis > 0) {
            counted.runMillis.add(runMillis);
        }
    }

    /// Whether the call only goes to another node.
    static boolean isRefusal(@Nullable Failure failure) {
        return failure instanceof Failure.NotStarted
                || failure instanceof Failure.Rejected
                || failure instanceof Failure.Fenced;
    }

    private static @Nullable TaskLog log(Execution execution, @Nullable Failure failure) {
        @Nullable TaskLog log = TaskLog.of(execution);
        if (failure instanceof Failure.Threw threw) {
            log = log == null ? new TaskLog() : log;
            log.add("ERROR", threw.thrown().stackTrace());
        }
        return log;
    }

    private synchronized void keep(Kept kept, boolean isNotable, long runMillis) {
        OutcomeKind kind = kept.task().ending().kind();
        Totals function = totals.computeIfAbsent(kept.task().function(), _ -> new Totals());
        if (kind == OutcomeKind.SUCCEEDED) {
            function.runMillis[(int) (function.succeeded++ % TIMES_KEPT)] = runMillis;
            function.succeededMillis += runMillis;
        }
        recorded++;
        if (EndedTask.isFailure(kind)) {
            function.failed.add(kept.task());
            addFailure(kept);
        } else if (kept.task().attempt() > 1) { // without it, the failure before it would look final
            add(repeated, kept);
        } else if (runMillis >= LONG_MILLIS) {
            add(longOnes, kept);
        } else if (isNotable) {
            add(notable, kept);
        } else {
            shortTasksLeft--;
            add(others, kept);
        }
    }

    private void addFailure(Kept kept) {
        origins.computeIfAbsent(kept.task().id().origin(), _ -> new FailuresOfOrigin()).kept++;
        @Nullable Kept dropped = add(failures, kept);
        if (dropped != null) {
            origins.computeIfPresent(dropped.task().id().origin(), (_, origin) -> {
                origin.dropped++;
                return --origin.kept == 0 ? null : origin;
            });
        }
    }

    /// Returns the task that the ring has dropped, if any.
    private @Nullable Kept add(FairRing<Kept> ring, Kept kept) {
        @Nullable Kept dropped = ring.add(kept.task().function(), kept);
        if (dropped != null) {
            Totals function = Objects.requireNonNull(totals.get(dropped.task().function()));
            function.droppedEpochMillis = Math.max(
                    function.droppedEpochMillis, dropped.task().ending().at().toEpochMilli());
        }
        return dropped;
    }

    // ---- reading; event loops need the lock too, so it is held only for copying

    /// The number of all tasks that have ended.
    synchronized long count() {
        return recorded
                + onlyCounted.values().stream()
                        .mapToLong(each -> each.count.sum())
                        .sum();
    }

    /// Counts the attempts of each function of applications.
    Map<String, NodeTotals.Attempts> attempts() {
        Map<String, NodeTotals.Attempts> all = new HashMap<>();
        synchronized (this) {
            totals.forEach((name, each) -> all.put(
                    name,
                    new NodeTotals.Attempts(
                            each.succeeded, each.failed.total(), Duration.ofMillis(each.succeededMillis))));
        }
        onlyCounted.forEach((name, each) -> {
            NodeTotals.Attempts kept = all.getOrDefault(name, NodeTotals.Attempts.NONE);
            all.put(
                    name,
                    new NodeTotals.Attempts(
                            kept.succeeded() + each.count.sum(),
                            kept.failed(),
                            kept.runTime().plusMillis(each.runMillis.sum())));
        });
        all.keySet().removeIf(FunctionInfo::isInternal);
        return all;
    }

    private synchronized List<Kept> all() {
        List<Kept> all = new ArrayList<>();
        List.of(failures, repeated, longOnes, notable, others).forEach(ring -> ring.copyTo(all));
        return all;
    }

    EndedTasks find(EndedQuery query) {
        List<Kept> all;
        long notKept;
        synchronized (this) {
            all = all();
            notKept = count() - all.size();
        }
        return query.select(all.stream().map(Kept::task), notKept);
    }

    Stream<EndedTask> tasks() {
        return all().stream().map(Kept::task);
    }

    /// The origins of the tasks whose failures are kept, each with the number of its failures that were dropped.
    synchronized Map<Long, Long> originsOfFailures() {
        Map<Long, Long> dropped = new HashMap<>();
        origins.forEach((origin, each) -> dropped.put(origin, each.dropped));
        return dropped;
    }

    /// Hands over the selected tasks whose functions ran, each with the time since its end.
    void forEachRun(TimelineQuery query, CoarseClock clock, BiConsumer<EndedTask, Duration> receiver) {
        List<Kept> all = all();
        int now = clock.millis();
        Instant since = Instant.now().minus(query.period());
        for (Kept kept : all) {
            EndedTask task = kept.task();
            if (task.ending().at().isAfter(since)
                    && query.matches(task.function(), task.place().caller())) {
                kept.ranUntil()
                        .ifPresent(end -> receiver.accept(task, Duration.ofMillis(CoarseClock.between(end, now))));
            }
        }
    }

    /// The time since the end of the latest task that is not kept, if it is in the period. Its caller is not known.
    Optional<Duration> completeFor(TimelineQuery query) {
        Map<String, Long> missing = new HashMap<>();
        synchronized (this) {
            totals.forEach((name, each) -> missing.put(name, each.droppedEpochMillis));
        }
        onlyCounted.forEach((name, each) -> missing.merge(name, each.lastEpochMillis, Math::max));
        missing.keySet().removeIf(name -> FunctionNames.isInternal(name) || !name.contains(query.function()));
        return missing.values().stream()
                .max(Comparator.naturalOrder())
                .map(end -> Duration.ofMillis(Math.max(0, System.currentTimeMillis() - end)))
                .filter(ago -> ago.compareTo(query.period()) < 0);
    }

    TaskPast of(TaskId id) {
        return all().stream()
                .filter(kept -> kept.task().id().equals(id))
                .sorted(Comparator.comparingInt(kept -> kept.task().attempt()))
                .map(Kept::past)
                .reduce(TaskPast.NONE, TaskPast::followedBy);
    }

    /// The kept tasks that have spawned calls.
    Stream<TaskId> parents() {
        return all().stream()
                .filter(kept -> kept.fanOut().isPresent())
                .map(kept -> kept.task().id());
    }

    /// The children of the last attempt that has ended here.
    Optional<FanOut> fanOutOf(TaskId id) {
        return all().stream()
                .filter(kept -> kept.task().id().equals(id))
                .max(Comparator.comparingInt(kept -> kept.task().attempt()))
                .flatMap(Kept::fanOut);
    }

    /// Summarizes the ended tasks of each function.
    synchronized Map<String, FunctionActivity.Ended> functions() {
        Map<String, FunctionActivity.Ended> functions = new HashMap<>();
        totals.forEach((name, each) -> functions.put(name, each.summary()));
        return functions;
    }
}
