package dev.hypha.core;

import dev.hypha.core.internal.bridge.Heap;
import dev.hypha.core.internal.callee.ChildPrograms;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.ProgramLoad;
import dev.hypha.core.internal.scheduling.ProgramOwners;
import dev.hypha.core.internal.scheduling.Readings;
import dev.hypha.core.internal.scheduling.Ticket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [Readings] of a node. Those that take time are made between two adjustments, outside the lock of the
/// [NodeQueue]. Used by the thread of the timers, except for [#usedHeap].
final class LimitReadings implements Readings {
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(80);

    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// The number of calls of each function whose stacks are read.
    private static final int STACKS = 4;

    /// So a short lull between two programs seldom raises a limit.
    private static final long FULL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private record Verdict(Programs programs, long madeNanos) {
        boolean holds(long now) {
            return (programs == Programs.USE_ALL_PROCESSORS || programs == Programs.USE_ALL_MEMORY)
                    && now - madeNanos < FULL_PAUSE_NANOS;
        }
    }

    private final Executions executions;
    private final int processors;
    private final ChildPrograms children = new ChildPrograms();
    private final ProgramOwners<Execution> owners = new ProgramOwners<>();
    private final ClassLoading classLoading = new ClassLoading();

    /// When a call of each function was last seen to wait for a program.
    private final Map<FunctionProfile, Long> withPrograms = new HashMap<>();

    private final Map<FunctionProfile, Verdict> verdicts = new HashMap<>();
    private long lastNanos = System.nanoTime() - PERIOD_NANOS;

    LimitReadings(Executions executions, int processors) {
        this.executions = executions;
        this.processors = processors;
    }

    @Override
    public HeapBytes heap() {
        return Heap.read();
    }

    @Override
    public long usedHeap() {
        return JvmReadings.OF_THIS_JVM.usedHeap();
    }

    @Override
    public boolean loadsClasses(FunctionProfile function) {
        return classLoading.includes(function);
    }

    @Override
    public boolean isCold() {
        return classLoading.isCold();
    }

    @Override
    public boolean lacksCarriers() {
        return JvmReadings.OF_THIS_JVM.scheduler().getQueuedVirtualThreadCount() > 0;
    }

    @Override
    public Programs programsOf(FunctionProfile function) {
        @Nullable Verdict verdict = verdicts.get(function);
        return verdict == null ? Programs.NONE : verdict.programs;
    }

    @Override
    public Blocker blockerOf(FunctionProfile function) {
        List<Execution> calls = running(function::equals);
        Set<@Nullable Object> blockers = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Execution each : calls) {
            @Nullable Thread thread = each.thread();
            blockers.add(thread == null ? null : LockSupport.getBlocker(thread));
        }
        if (blockers.size() == 1 && !blockers.contains(null)) {
            return Blocker.SHARED;
        }
        return newestFirst(calls).reversed().stream().limit(STACKS).anyMatch(this::needsNoOtherCall)
                ? Blocker.OUTSIDE
                : Blocker.UNKNOWN;
    }

    private boolean needsNoOtherCall(Execution call) {
        @Nullable Thread thread = call.thread();
        return Sampling.isComputing(call)
                || waitsForProgram(call)
                || (thread != null && JvmReadings.OF_THIS_JVM.waitsForNetwork(thread));
    }

    /// Finds out which of some functions load classes or wait for programs, and whether more programs fit, unless that
    /// was just done.
    void refresh(Set<FunctionProfile> functions) {
        long now = System.nanoTime();
        classLoading.forgetOld(now);
        if (withPrograms.values().removeIf(seen -> now - seen > REMEMBERED_NANOS)) {
            verdicts.keySet().retainAll(withPrograms.keySet());
        }
        if (functions.isEmpty() || withPrograms.isEmpty()) {
            owners.clear();
        }
        if (functions.isEmpty() || now - lastNanos < PERIOD_NANOS) {
            return;
        }
        Set<FunctionProfile> starting =
                functions.stream().filter(each -> each.limit.isStarting(now)).collect(Collectors.toSet());
        classLoading.refresh(starting, this::runnableThreads, now);
        List<FunctionProfile> due =
                functions.stream().filter(each -> needsVerdict(each, now)).toList();
        if (!due.isEmpty()) {
            findPrograms(due.stream().anyMatch(withPrograms::containsKey) ? _ -> true : due::contains, now);
            judge(due.stream().filter(withPrograms::containsKey).toList());
        }
        lastNanos = System.nanoTime();
    }

    private Stream<Thread> runnableThreads(FunctionProfile function) {
        return running(function::equals).stream()
                .flatMap(call -> Stream.ofNullable(call.thread()))
                .filter(thread -> thread.getState() == Thread.State.RUNNABLE)
                .limit((long) STACKS * processors);
    }

    private boolean needsVerdict(FunctionProfile function, long now) {
        @Nullable Verdict last = verdicts.get(function);
        return last == null || !last.holds(now);
    }

    private void findPrograms(Predicate<FunctionProfile> functions, long now) {
        Map<FunctionProfile, Integer> stacks = new HashMap<>();
        for (Execution call : running(functions)) {
            if (stacks.merge(call.profile(), 1, Integer::sum) <= STACKS && waitsForProgram(call)) {
                withPrograms.put(call.profile(), now);
            }
        }
    }

    private void judge(List<FunctionProfile> functions) {
        if (functions.isEmpty()) {
            return;
        }
        // First, because later calls have no program in the reading.
        List<Execution> calls = newestFirst(running(withPrograms::containsKey));
        ProgramLoad load = children.read();
        calls.forEach(call -> call.host.programs().runningOf(call).forEach(child -> owners.started(child, call)));
        owners.update(
                load.programs().stream().map(ProgramLoad.Program::child).collect(Collectors.toCollection(TreeSet::new)),
                calls,
                this::waitsForProgram);
        for (FunctionProfile function : functions) {
            LongPredicate mayBeOwn = child -> owners.of(child)
                    .map(call -> call.profile().equals(function))
                    .orElse(true);
            Programs programs = function.limit.isSizedByUser() ? load.judgeMemory() : load.judge(mayBeOwn, processors);
            verdicts.put(function, new Verdict(programs, System.nanoTime()));
        }
    }

    private List<Execution> running(Predicate<FunctionProfile> functions) {
        List<Execution> calls = new ArrayList<>();
        executions.forEachAdmitted(call -> {
            if (call.hasTurn() && call.isInFunction() && functions.test(call.profile())) {
                calls.add(call);
            }
        });
        return calls;
    }

    private static List<Execution> newestFirst(List<Execution> calls) {
        Map<Execution, Long> began = new HashMap<>();
        for (Execution each : calls) {
            @Nullable Ticket<Execution> ticket = each.ticket;
            if (ticket != null && ticket.hasTurn()) {
                began.put(each, ticket.beganNanos());
            }
        }
        return began.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList()
                .reversed();
    }

    /// The stack is a guess, for programs that were not started through the call.
    private boolean waitsForProgram(Execution call) {
        @Nullable Thread thread = call.thread();
        return !call.host.programs().runningOf(call).isEmpty()
                || (thread != null && JvmReadings.OF_THIS_JVM.waitsForProgram(thread));
    }
}
