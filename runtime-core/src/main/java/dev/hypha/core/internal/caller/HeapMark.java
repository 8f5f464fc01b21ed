package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.scheduling.HeapTrial;
import dev.hypha.core.internal.scheduling.Readings;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Says when the calls of a scope have taken a third of the heap that was free. Not thread-safe.
final class HeapMark {
    private final Supplier<Readings.HeapBytes> readings;
    private long bytesBefore;
    private @Nullable HeapTrial trial;
    private int trialCalls;
    private boolean isTheirs;

    HeapMark(Supplier<Readings.HeapBytes> readings) {
        this.readings = readings;
        this.bytesBefore = readings.get().live();
    }

    /// Whether a scope that holds so many calls must take no more.
    boolean isPassed(int held) {
        Readings.HeapBytes heap = readings.get();
        long grown = heap.live() - bytesBefore;
        if (grown <= (heap.max() - bytesBefore) / 3) {
            return false;
        }
        if (trial == null) {
            trial = new HeapTrial(heap, held, grown / held);
            trialCalls = held + trial.more();
        }
        HeapTrial.Result result = isTheirs ? HeapTrial.Result.THEIRS : trial.read(heap, held, System.nanoTime());
        isTheirs = result == HeapTrial.Result.THEIRS;
        if (result == HeapTrial.Result.NOT_THEIRS) {
            bytesBefore = heap.live();
            trial = null;
            return false;
        }
        return held >= trialCalls;
    }
}
