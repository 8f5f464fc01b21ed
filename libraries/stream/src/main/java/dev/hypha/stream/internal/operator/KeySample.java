package dev.hypha.stream.internal.operator;

import dev.hypha.jobs.internal.JobJournal;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/// Some recent keys of a step, to find one that most events have.
public final class KeySample {
    private static final int SIZE = 128;
    private static final int PER_BATCH = 4;

    private final Object[] keys = new Object[SIZE];
    private final SplittableRandom random = new SplittableRandom(1);
    private long taken;

    /// A key, and its share of the events.
    public record Majority(String key, double share) {}

    void take(int rows, IntFunction<Object> keyOfRow) {
        for (int left = Math.min(rows, PER_BATCH); left > 0; left--) {
            keys[(int) (taken++ % SIZE)] = keyOfRow.apply(random.nextInt(rows));
        }
    }

    /// The key that more than half of the sample has, by the vote of Boyer and Moore.
    public Optional<Majority> majority() {
        if (taken < SIZE) {
            return Optional.empty();
        }
        Object leader = keys[0];
        int lead = 0;
        for (Object key : keys) {
            leader = lead == 0 ? key : leader;
            lead += key.equals(leader) ? 1 : -1;
        }
        double share = (double) Collections.frequency(Arrays.asList(keys), leader) / SIZE;
        return share > 0.5 ? Optional.of(new Majority(JobJournal.cut(leader.toString()), share)) : Optional.empty();
    }
}
