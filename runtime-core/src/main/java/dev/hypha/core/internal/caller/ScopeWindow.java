package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.bridge.Heap;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// How many calls a scope may hold. An adaptive window keeps about as many calls waiting as have started, so that
/// nodes always find more when they can run more. Calls on their way to a node and back count as started, so it
/// covers the round trip too. Guarded by its [ScopeCalls].
public final class ScopeWindow {
    /// Longer than a node takes to report that a call waits.
    static final Duration STEP = Duration.ofMillis(50);

    private static final int SPARE = 8;
    private static final int SIZE_MIN = 2;
    private static final int SIZE_MAX = 65_536;

    /// The window stops doubling when one in so many of its calls is queued.
    private static final int CALLS_PER_QUEUED = 16;

    /// It then still grows by this part in a step, because the queued calls may need something else than the others.
    private static final int SLOW_GROWTH_DIVISOR = 8;

    /// A node lets the calls of one class follow each other in a child process, so it must have enough of each.
    private static final int SPARE_PER_PROCESS_CLASS = 40;

    private final Set<ProcessClass> processClasses = new HashSet<>();

    /// Null for a fixed window.
    private final @Nullable IntPredicate memoryIsShort;

    private final boolean isAdaptive;

    private int size;
    private int peak = SIZE_MIN;
    private long endedBefore;

    private ScopeWindow(int size, @Nullable IntPredicate memoryIsShort, boolean isAdaptive) {
        this.isAdaptive = isAdaptive;
        this.size = size;
        this.memoryIsShort = memoryIsShort;
    }

    public static ScopeWindow fixed(int size) {
        if (size < 1) {
            throw new IllegalArgumentException("the window of a scope must be at least 1, was " + size);
        }
        return new ScopeWindow(size, null, false);
    }

    /// A window that stops growing when a third of the heap that is free now is taken.
    public static ScopeWindow adaptive() {
        return adaptive(new HeapMark(Heap::read)::isPassed);
    }

    static ScopeWindow adaptive(IntPredicate memoryIsShort) {
        return new ScopeWindow(SPARE, memoryIsShort, true);
    }

    /// A window for calls that never end, as in a dry run.
    public static ScopeWindow asMemoryAllows() {
        return new ScopeWindow(Integer.MAX_VALUE, new HeapMark(Heap::read)::isPassed, false);
    }

    boolean isAdaptive() {
        return isAdaptive;
    }

    int size() {
        return size;
    }

    /// Whether a scope that holds so many calls must wait. Each new peak needs free memory. The window does not
    /// shrink for memory, because that may be taken by garbage, or by something else.
    boolean isFull(int held) {
        if (held >= size) {
            return true;
        }
        if (memoryIsShort != null && held >= peak) {
            if (memoryIsShort.test(held)) {
                return true;
            }
            peak = held + 1;
        }
        return false;
    }

    void spawned(FunctionDescriptor<?, ?> function) {
        if (function instanceof ProcessFunction<?, ?> inChild) {
            processClasses.add(inChild.owner());
        }
    }

    /// Takes one step. Short calls need a longer queue, so those that have ended in the step count too.
    ///
    /// A distant or busy node reports only after several steps that a call waits. Until then the call counts as
    /// started, and the window would double again and again. So it grows slowly once some calls are queued.
    ///
    /// @param started the unfinished calls that are not known to wait
    /// @param queued those that wait at a node, and not for a retry or the like
    /// @param ended all calls of the scope that have ended
    void adapt(int started, int queued, long ended) {
        int spare = processClasses.size() > 1 ? SPARE_PER_PROCESS_CLASS * processClasses.size() : SPARE;
        long reserve = ended - endedBefore + spare;
        long growth = queued > size / CALLS_PER_QUEUED ? Math.min(size, reserve + size / SLOW_GROWTH_DIVISOR) : size;
        size = Math.clamp(2L * started + reserve, SPARE, (int) Math.min(size + growth, SIZE_MAX));
        endedBefore = ended;
    }
}
