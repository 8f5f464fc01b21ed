package dev.hypha.alerts.detect;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.Predicate;

/// The most extreme values that each side of each feature has had.
///
/// The past is divided into a few dozen blocks, which grow with it, and only the peak of each block is kept. So the
/// highest peaks are separate events, however the points within one event depend on each other.
final class Extremes {
    /// How many peaks describe a tail.
    static final int PEAKS = 10;

    private static final int BLOCKS = 32;
    private static final int BLOCKS_MIN = PEAKS + 4;
    private static final int SIDES = Side.ALL.size();

    /// A block is forgotten when it is older than both.
    private static final long MEMORY_MILLIS = Duration.ofDays(8).toMillis();

    private static final int MEMORY_POINTS = 10_000;

    /// The row after the closed blocks is the open one.
    private final float[] blockPeaks = new float[(BLOCKS + 1) * SIDES];

    private final int[] lengths = new int[BLOCKS + 1];
    private final long[] ends = new long[BLOCKS + 1];
    private final float[] peaks = new float[SIDES * PEAKS];
    private final double[] centres = new double[SIDES];
    private final int[] counts = new int[SIDES];
    private int closed;
    private int points;

    Extremes() {
        Arrays.fill(blockPeaks, Float.NEGATIVE_INFINITY);
        Arrays.fill(peaks, Float.NaN);
    }

    /// How many points the closed blocks have.
    int points() {
        return points;
    }

    /// One of the highest peaks of a side.
    ///
    /// @param rank 0 for the highest
    /// @return NaN while the side is not known well enough
    double peak(Side side, int rank) {
        return peaks[side.index() * PEAKS + rank];
    }

    /// The lowest of the peaks: where the tail begins.
    double edge(Side side) {
        return peak(side, PEAKS - 1);
    }

    /// The mean of the side's values, without their tails.
    double centre(Side side) {
        return centres[side.index()];
    }

    /// Adds the features of a point to the open block.
    void add(double[] features, Predicate<Side> leftOut) {
        lengths[closed]++;
        for (int i = 0; i < SIDES; i++) {
            Side side = Side.ALL.get(i);
            double value = side.sign() * features[side.feature().index()];
            if (!Double.isNaN(value) && leftOut.test(side)) {
                blockPeaks[closed * SIDES + i] = Math.max(blockPeaks[closed * SIDES + i], (float) centres[i]);
            } else if (!Double.isNaN(value)) {
                blockPeaks[closed * SIDES + i] = Math.max(blockPeaks[closed * SIDES + i], (float) value);
                counts[i] = Math.min(counts[i] + 1, points / 2 + 1);
                centres[i] += (withoutTails(side, value) - centres[i]) / counts[i];
            }
        }
    }

    private double withoutTails(Side side, double value) {
        if (value > edge(side)) {
            return edge(side);
        }
        if (!side.feature().kind.hasTwoSides()) {
            return value;
        }
        double opposite = -edge(Side.ALL.get(side.index() + side.sign()));
        return value < opposite ? opposite : value;
    }

    /// The length of the open block, as a share of the length at which it should be closed.
    double fill() {
        return lengths[closed] / Math.max(2.0, points / 28.0);
    }

    /// Closes the open block, whose peaks count from now on.
    ///
    /// @param isSameEvent whether it continues the block before
    void close(long millis, boolean isSameEvent) {
        ends[closed] = millis;
        points += lengths[closed];
        closed++;
        if (isSameEvent) {
            mergeWithNext(closed - 2);
        }
        while (closed > BLOCKS_MIN + 4 && millis - ends[0] > MEMORY_MILLIS && points - lengths[0] >= MEMORY_POINTS) {
            points -= lengths[0];
            remove(0);
        }
        if (closed > BLOCKS) {
            mergeShortestPair();
        }
        lengths[closed] = 0;
        Arrays.fill(blockPeaks, closed * SIDES, (closed + 1) * SIDES, Float.NEGATIVE_INFINITY);
        float[] column = new float[closed];
        for (int side = 0; side < SIDES; side++) {
            rank(side, column);
        }
    }

    /// Forgets the early peaks of some features, from the next [#close] on.
    ///
    /// @return false if too few blocks would be left, and nothing was forgotten
    boolean forget(Predicate<Feature> which, long untilMillis) {
        int blocks = 1
                + (int) Arrays.stream(ends, 0, closed)
                        .filter(end -> end < untilMillis)
                        .count();
        if (closed - blocks < BLOCKS_MIN + 4) {
            return false;
        }
        for (int i = 0; i < blocks * SIDES; i++) {
            if (which.test(Side.ALL.get(i % SIDES).feature())) {
                blockPeaks[i] = Float.NEGATIVE_INFINITY;
            }
        }
        return true;
    }

    private void mergeShortestPair() {
        int first = 0;
        for (int i = 1; i < closed - 2; i++) { // the latest block stays an event of its own
            if (lengths[i] + lengths[i + 1] < lengths[first] + lengths[first + 1]) {
                first = i;
            }
        }
        mergeWithNext(first);
    }

    private void mergeWithNext(int first) {
        for (int i = first * SIDES; i < (first + 1) * SIDES; i++) {
            blockPeaks[i + SIDES] = Math.max(blockPeaks[i], blockPeaks[i + SIDES]);
        }
        lengths[first + 1] += lengths[first];
        remove(first);
    }

    private void remove(int block) {
        closed--;
        System.arraycopy(blockPeaks, (block + 1) * SIDES, blockPeaks, block * SIDES, (closed - block) * SIDES);
        System.arraycopy(lengths, block + 1, lengths, block, closed - block);
        System.arraycopy(ends, block + 1, ends, block, closed - block);
    }

    private void rank(int side, float[] column) {
        for (int block = 0; block < closed; block++) {
            column[block] = blockPeaks[block * SIDES + side];
        }
        Arrays.sort(column);
        boolean isKnown = closed >= BLOCKS_MIN && column[closed - BLOCKS_MIN] > Float.NEGATIVE_INFINITY;
        for (int rank = 0; rank < PEAKS; rank++) {
            peaks[side * PEAKS + rank] = isKnown ? column[closed - 1 - rank] : Float.NaN;
        }
    }
}
