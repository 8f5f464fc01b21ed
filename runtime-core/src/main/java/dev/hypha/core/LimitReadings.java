package dev.hypha.core;

import dev.hypha.core.internal.bridge.Heap;
import dev.hypha.core.internal.callee.ChildPrograms;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Readings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The [Readings] of a node. Those that take time are made between two adjustments, outside the lock of the
/// [Processors]. Used by the thread of the timers, except for [#usedHeap].
final class LimitReadings implements Readings {
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(80);

    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// The number of calls of each function whose stacks are read.
    private static final int STACKS = 4;

    private final NodeParts node;
    private final ChildPrograms children;

    /// When a call of each function was last seen to wait for a program.
    private final Map<FunctionProfile, Long> withPrograms = new HashMap<>();

    private Programs programs = Programs.NONE;
    private long lastNanos = System.nanoTime() - PERIOD_NANOS;

    LimitReadings(NodeParts node, int processors) {
        this.node = node;
        this.children = new ChildPrograms(processors);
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
    public Programs programsOf(FunctionProfile function) {
        return withPrograms.containsKey(function) ? programs : Programs.NONE;
    }

    /// Finds out which of some functions wait for programs, unless that was just done.
    void refresh(Set<FunctionProfile> functions) {
        long now = System.nanoTime();
        withPrograms.values().removeIf(seen -> now - seen > REMEMBERED_NANOS);
        if (functions.isEmpty() || now - lastNanos < PERIOD_NANOS) {
            return;
        }
        Map<FunctionProfile, Integer> stacks = new HashMap<>();

        node.executions().forEachAdmitted(call -> {
            @Nullable Thread thread = call.thread();
            if (call.turn != null
                    && call.isInFunction()
                    && functions.contains(call.profile())
                    && thread != null
                    && stacks.merge(call.profile(), 1, Integer::sum) <= STACKS
                    && JvmReadings.OF_THIS_JVM.waitsForProgram(thread)) {
                withPrograms.put(call.profile(), now);
            }
        });

        programs = withPrograms.isEmpty() ? Programs.NONE : children.read();
        lastNanos = System.nanoTime();
    }
}
