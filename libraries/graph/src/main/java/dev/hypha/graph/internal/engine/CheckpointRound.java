package dev.hypha.graph.internal.engine;

import dev.hypha.graph.StoredPiece;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The state of a job's checkpoints, for the [Driver]: whether one can be made now, and the progress of the one that
/// is being stored while supersteps run. There is never more than one.
///
/// ```
/// CLOSED -> PREPARING -> READY -> WRITING -> COMMITTING -> PREPARING
///   ^           |                    +-----------------------^
///   +-----------+ the store gives no number
/// ```
///
/// If the driver does not share the workers' store, COMMITTING leads to CLOSED for good.
final class CheckpointRound {
    private enum Stage {
        CLOSED,
        PREPARING,
        READY,
        WRITING,
        COMMITTING
    }

    private int every;
    private Stage stage = Stage.CLOSED;
    private long number;
    private long superstep;
    private boolean lateTold;
    private final Set<Integer> awaited = new TreeSet<>();
    private final List<StoredPiece> pieces = new ArrayList<>();
    private String failure = "";

    /// The state before the job has begun.
    ///
    /// @param every the number of supersteps between checkpoints, 0 for no checkpoints
    CheckpointRound(int every) {
        this.every = every;
    }

    /// Begins a new execution. The next checkpoint is due `every` supersteps after the one that the execution
    /// begins with.
    void reset(long from) {
        stage = Stage.CLOSED;
        superstep = from;
        lateTold = false;
    }

    /// Makes no more checkpoints, also in later executions.
    void giveUp() {
        every = 0;
        stage = Stage.CLOSED;
    }

    boolean makesAny() {
        return every > 0;
    }

    /// Whether a checkpoint should be made at a barrier. One is due after every `every` supersteps, and is made
    /// at the first barrier at which that is possible.
    boolean isDue(long barrier) {
        return every > 0 && barrier / every > superstep / every;
    }

    /// Whether a checkpoint was begun at a barrier, or could not be made there.
    boolean hasTried(long barrier) {
        return superstep == barrier;
    }

    boolean isReady() {
        return stage == Stage.READY;
    }

    /// Whether the store has not been asked for a number.
    boolean isClosed() {
        return stage == Stage.CLOSED;
    }

    /// Whether to report that a checkpoint has to wait for the previous one. True only once.
    boolean isFirstLate() {
        boolean first = !lateTold && isMaking();
        lateTold |= first;
        return first;
    }

    /// The superstep of the current checkpoint, or of the last one.
    long superstep() {
        return superstep;
    }

    void prepare() {
        stage = Stage.PREPARING;
    }

    /// Called when the store has returned a number.
    ///
    /// @return whether the number was awaited
    boolean prepared(long next) {
        if (stage != Stage.PREPARING) {
            return false;
        }
        number = next;
        stage = Stage.READY;
        return true;
    }

    /// Called when the store returns no number. The checkpoint that may be due at a barrier is not made.
    ///
    /// @return whether the number was awaited
    boolean unprepared(long barrier) {
        if (stage != Stage.PREPARING) {
            return false;
        }
        superstep = barrier;
        stage = Stage.CLOSED;
        return true;
    }

    /// Begins a checkpoint.
    ///
    /// @return its number
    long begin(long barrier, int workers) {
        stage = Stage.WRITING;
        superstep = barrier;
        failure = "";
        pieces.clear();
        awaited.clear();
        for (int worker = 0; worker < workers; worker++) {
            awaited.add(worker);
        }
        return number;
    }

    /// Called when a worker has stored its partitions, or could not store them.
    ///
    /// @return whether it was the last worker that was awaited
    boolean reported(int worker, long checkpoint, List<StoredPiece> stored, String problem) {
        if (!isCurrent(checkpoint, Stage.WRITING) || !awaited.remove(worker)) {
            return false;
        }
        pieces.addAll(stored);
        failure = problem.isEmpty() ? failure : problem;
        return awaited.isEmpty();
    }

    /// The reason why the checkpoint cannot be committed; empty if it can.
    String failure() {
        return failure;
    }

    /// Begins to commit the checkpoint, and returns the stored pieces.
    List<StoredPiece> commit() {
        stage = Stage.COMMITTING;
        return List.copyOf(pieces);
    }

    /// Whether a checkpoint is being stored or committed.
    boolean isMaking() {
        return stage == Stage.WRITING || stage == Stage.COMMITTING;
    }

    /// Whether a checkpoint is being committed.
    boolean isCommitting(long checkpoint) {
        return isCurrent(checkpoint, Stage.COMMITTING);
    }

    private boolean isCurrent(long checkpoint, Stage expected) {
        return stage == expected && number == checkpoint;
    }
}
