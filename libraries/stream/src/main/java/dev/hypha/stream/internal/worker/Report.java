package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.operator.KeySample;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.spi.Source.Supply;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A worker's answer to a [Round]. Counters begin with the worker.
///
/// @param isUnfinished whether more is due than the round had room for
/// @param wantsCheckpoint whether so much waits for the next checkpoint that it should come early
/// @param stored the worker's share of the current checkpoint, once, when it is stored
/// @param nanos how long the round took
public record Report(
        List<OfStep> steps,
        List<OfInput> inputs,
        List<OfOutput> outputs,
        boolean isUnfinished,
        boolean wantsCheckpoint,
        Optional<Checkpoint.Share> stored,
        long nanos) {
    /// The step of an [OfOutput] that only tells why the checkpoint store takes no writes. A released driver passes
    /// over it, but could not read a further field.
    public static final int CHECKPOINT_STORE = -1;

    /// The work of a step.
    ///
    /// @param nextDue the event time at which it has its next result, or [Long#MAX_VALUE]
    public record OfStep(Checkpoint.Totals totals, long nanos, long nextDue, Optional<KeySample.Majority> majority) {}

    /// The state of a partition.
    ///
    /// @param moves whether it has recently been read with success
    public record OfPartition(String name, Checkpoint.Latest latest, Supply supply, boolean moves) {}

    /// The state of an input.
    ///
    /// @param slowest of the partitions that hold event time back, the one with the earliest time
    /// @param leftOut the names of some partitions that are silent
    /// @param supply `MORE` or `UNAVAILABLE` if any partition is, and `ENDED` if all are
    public record OfInput(
            Optional<OfPartition> slowest, List<String> leftOut, Checkpoint.Latest latest, Supply supply) {
        private static final List<Supply> PRIORITY =
                List.of(Supply.MORE, Supply.UNAVAILABLE, Supply.CAUGHT_UP, Supply.ENDED);
        private static final int NAMES_MAX = 5;

        public OfInput merge(OfInput other) {
            boolean isSlower = other.slowest.isEmpty()
                    || (slowest.isPresent()
                            && slowest.get().latest.time()
                                    <= other.slowest.get().latest.time());
            return new OfInput(
                    isSlower ? slowest : other.slowest,
                    other.leftOut.isEmpty() || leftOut.size() == NAMES_MAX
                            ? leftOut
                            : Stream.concat(leftOut.stream(), other.leftOut.stream())
                                    .limit(NAMES_MAX)
                                    .toList(),
                    latest.max(other.latest),
                    PRIORITY.indexOf(supply) < PRIORITY.indexOf(other.supply) ? supply : other.supply);
        }
    }

    /// The state of an output.
    ///
    /// @param waiting the number of results that the sink does not have yet
    /// @param trouble why the sink does not take them, if that is known
    public record OfOutput(int step, long waiting, Flow flow, String trouble) {}

    /// What an output allows, from most to least.
    public enum Flow {
        OPEN,
        /// Too many results wait, so nothing is read.
        FULL,
        /// Restored results wait. No new ones are made, so that those of a key stay in order.
        REPLAYING,
        /// The sink has not yet confirmed that the restored checkpoint is the newest, so none is made.
        VERIFYING
    }
}
