package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// The rules that adjust a [ConcurrencyLimit] after each period. The first one that applies decides.
/// `docs/queue-internals.md` has their sentences as a table.
enum LimitRule {
    /// If calls take three times as long as with few, and over 50 ms, it halves; after each round of calls it halves
    /// again if their time has followed their number, and otherwise doubles.
    QUEUES_ELSEWHERE,
    /// If it was not reached, it stays, or falls to what the heap holds if calls have waited for something else.
    NOT_REACHED,
    /// If calls compute, none has ended yet, and one of them is loading classes, it stays, for at most 10 s.
    LOADING_CLASSES,
    /// If none has ended yet, and half of the calls have not begun their function, it stays.
    NOT_BEGUN,
    /// If calls have children and none has ended yet, it stays for half a second; for 2 s while they compute or the JVM
    /// loads classes; and for 10 s while they compute and take memory.
    FIRST_PARENTS,
    /// If a call has found the heap full, it stays after each raise for half a second and the time of a call.
    PAUSE_AFTER_FULL_HEAP,
    /// If the calls use all processors, it stays.
    PROCESSORS,
    /// If pooled calls use 90 % of the processors, it stays.
    POOLED_PROCESSORS,
    /// If calls of their children's functions wait in this queue, it stays from eight calls for each processor on,
    /// unless none has ended for a second; that of a recursion falls by an eighth towards that number.
    CHILDREN_WAIT,
    /// If the heap is short, but perhaps not because of the calls, it grows by an eighth to find out.
    HEAP_TRIAL,
    /// If more calls would fill over 55 % of the heap that was free, it stays.
    HEAP,
    /// If more of the calls' programs are runnable than there are processors, it shrinks by one.
    TOO_MANY_PROGRAMS,
    /// If their programs use all processors, it stays.
    PROGRAMS,
    /// If their programs have half of the free memory, it stays.
    PROGRAM_MEMORY,
    /// If more calls fit only as long as the newest ones have not allocated, it stays.
    NOT_ALLOCATED,
    /// If calls take under half a second, and it is six times the number that were seen to run without queueing, it
    /// stays.
    AWAITING_ENDS,
    /// If none has ended in the first half second, or more calls have taken no longer, it grows fourfold, except for
    /// pooled threads, for programs, while their children wait, and after a full heap.
    LEAP,
    /// Otherwise it grows by a quarter.
    STEP;

    /// A further pooled thread builds and keeps its own values, so it must gain this part of the processors.
    private static final double POOLED_IDLE_MIN = 0.1;

    /// Fewer would leave processors idle whenever the children of some are elsewhere.
    private static final int PARENTS_PER_PROCESSOR = 8;

    private static final long FULL_HEAP_PAUSE_NANOS = MILLISECONDS.toNanos(500);
    private static final long CALL_PAUSE_MAX_NANOS = SECONDS.toNanos(10);

    /// The next limit, and why it is not higher.
    record Decision(LimitRule rule, int limit, LimitReason reason) {}

    static Decision decide(LimitState state, LimitPeriod period, long now) {
        for (LimitRule each : values()) {
            @Nullable Decision decision = each.apply(state, period, now);
            if (decision != null) {
                return decision;
            }
        }
        throw new AssertionError("the last rule always applies");
    }

    private @Nullable Decision apply(LimitState state, LimitPeriod period, long now) {
        int limit = period.limit();
        LimitPeriod.Calls calls = period.calls();
        LimitPeriod.Load load = period.load();
        LimitPeriod.Heap heap = period.heap();
        OptionalInt wanted = period.times().wanted();
        long step = limit + 1L + limit / 4;
        return switch (this) {
            case QUEUES_ELSEWHERE ->
                when(wanted.isPresent(), period.withinHeap(wanted.orElse(limit)), LimitReason.QUEUES_ELSEWHERE);
            case NOT_REACHED -> when(!period.isReached(), period.withinHeap(limit), state.reason());
            case LOADING_CLASSES -> when(calls.loadClasses(), period.withinHeap(limit), state.reason());
            case NOT_BEGUN ->
                when(!calls.haveEnded() && !calls.areUnderWay(), period.withinHeap(limit), state.reason());
            case FIRST_PARENTS -> when(calls.areFirstParents(), period.withinHeap(limit), state.reason());
            case PAUSE_AFTER_FULL_HEAP -> when(pauses(state, period, now), limit, LimitReason.FULL_HEAP);
            case PROCESSORS -> when(!load.hadProcessor(), limit, LimitReason.PROCESSORS);
            case POOLED_PROCESSORS ->
                when(calls.arePooled() && load.idleShare() < POOLED_IDLE_MIN, limit, LimitReason.PROCESSORS);
            // A recursion has lulls, whose raises would add up with its length.
            case CHILDREN_WAIT -> {
                int enough = PARENTS_PER_PROCESSOR * period.processors();
                yield when(
                        load.childrenWaited() && calls.keepEnding() && limit >= enough,
                        calls.areRecursive() ? Math.max(enough, limit - limit / 8) : limit,
                        LimitReason.PROCESSORS);
            }
            case HEAP_TRIAL ->
                when(
                        heap.fitting() <= limit && calls.peak() == limit && heap.trial() > 0,
                        limit + heap.trial(),
                        LimitReason.HEAP);
            case HEAP -> when(heap.fitting() <= limit, limit, LimitReason.HEAP);
            case TOO_MANY_PROGRAMS ->
                when(
                        load.programs() == Readings.Programs.EXCEED_PROCESSORS,
                        limit > period.processors() && calls.running() <= limit ? limit - 1 : limit,
                        LimitReason.PROGRAMS);
            case PROGRAMS ->
                when(
                        load.programs() == Readings.Programs.USE_ALL_PROCESSORS && limit >= period.processors(),
                        limit,
                        LimitReason.PROGRAMS);
            case PROGRAM_MEMORY ->
                when(load.programs() == Readings.Programs.USE_ALL_MEMORY, limit, LimitReason.PROGRAM_MEMORY);
            case NOT_ALLOCATED -> when(heap.settled() <= limit, limit, LimitReason.GROWS);
            case AWAITING_ENDS -> when(period.times().supported() <= limit, limit, LimitReason.GROWS);
            // Only half of the way, because the next steps come before its calls have allocated.
            case LEAP ->
                when(
                        mayLeap(state, period),
                        period.supportedOf(Math.max(step, Math.min(4L * limit, heap.sure() / 2))),
                        LimitReason.GROWS);
            case STEP -> when(true, period.supportedOf(step), LimitReason.GROWS);
        };
    }

    private @Nullable Decision when(boolean applies, int limit, LimitReason reason) {
        return applies ? new Decision(this, limit, reason) : null;
    }

    private static boolean pauses(LimitState state, LimitPeriod period, long now) {
        long pause = FULL_HEAP_PAUSE_NANOS + Math.min(period.times().recentNanos(), CALL_PAUSE_MAX_NANOS);
        return state instanceof LimitState.Overflowed full && full.gotError() && now - full.lastRaiseNanos() < pause;
    }

    private static boolean mayLeap(LimitState state, LimitPeriod period) {
        return period.times().onlyWait()
                && !period.calls().arePooled()
                && !state.hadFullHeap()
                && !period.load().childrenWaited()
                && period.load().programs() == Readings.Programs.NONE;
    }

    /// Whether it decides only when the rules about programs were asked. The node reads those only for a limit that may
    /// grow, so at other times the reading is no proof that the calls have none.
    boolean knowsPrograms() {
        return compareTo(TOO_MANY_PROGRAMS) >= 0;
    }
}
