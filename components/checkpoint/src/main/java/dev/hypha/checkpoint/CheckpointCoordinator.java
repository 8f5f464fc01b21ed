package dev.hypha.checkpoint;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Combines the pieces of many partitions into one consistent checkpoint, which has either all of them or does not
/// exist.
///
/// The driver of the job begins a round when no message is in transit, asks each partition to store its piece, and
/// passes the answers to the round. The last acknowledgement commits; a failure or [Round#rollBack] deletes what was
/// stored. There is one round at a time. After a crash, a new coordinator deletes the pieces that the crashed one had
/// not committed. Numbers are reserved in lots of 1000, so that a round rarely waits for the store before it begins.
///
/// Thread safe. It sends no requests itself and has no clock: the driver decides how partitions are asked, and how long
/// they have. Source: coordinated checkpointing, Elnozahy et al., ACM Computing Surveys 34(3), 2002, section 2.3.
public final class CheckpointCoordinator {
    /// How many numbers are reserved at a time, for one coordinator.
    static final int LOT = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointCoordinator.class);

    private final CheckpointCatalog catalog;
    private final int retained;
    private final InstantSource clock;

    /// The next number, and the end of the reserved lot.
    private long nextNumber;
    private long lotEnd;

    /// The numbers of the complete checkpoints, the oldest first; empty until this coordinator has committed one.
    private final Deque<Long> kept = new ArrayDeque<>();

    private Optional<Round> current = Optional.empty();

    /// Creates the only coordinator of a job.
    ///
    /// @param catalog the job's checkpoints
    /// @param retained how many complete checkpoints are kept, at least 1
    /// @param clock provides the times in the manifests
    public CheckpointCoordinator(CheckpointCatalog catalog, int retained, InstantSource clock) {
        if (retained < 1) {
            throw new IllegalArgumentException("at least one checkpoint is kept, was " + retained);
        }
        this.catalog = catalog;
        this.retained = retained;
        this.clock = clock;
        this.nextNumber = catalog.nextNumber();
        this.lotEnd = nextNumber;
        tidy("unfinished checkpoints of " + catalog.scope(), catalog::discardUnfinished);
    }

    /// Deletes what is no longer needed. If this fails, the next commit or the next coordinator does
    /// it.
    private static void tidy(String what, Runnable deletion) {
        try {
            deletion.run();
        } catch (CheckpointException e) {
            LOG.warn("{} could not be deleted yet: {}", what, e.getMessage());
        }
    }

    /// Reserves a number for the next round, if none is reserved yet, so that [#begin] does not wait for the store.
    ///
    /// @return the number of the next round, unless another round is rolled back before
    /// @throws CheckpointException if no number can be reserved
    public synchronized long prepare() {
        if (nextNumber == lotEnd) {
            nextNumber = catalog.claim((nextNumber + LOT - 1) / LOT * LOT, LOT);
            lotEnd = nextNumber + LOT;
        }
        return nextNumber;
    }

    /// Begins a checkpoint. If the previous round is not complete, it is rolled back.
    ///
    /// @param iteration the current iteration of the job
    /// @param partitions the partitions that have to store a piece, at least one
    /// @param properties additional data of the caller, as in [Manifest]
    /// @return the round, with the number that the pieces are stored under; no other coordinator has the same
    /// @throws CheckpointException if no number can be reserved; then no round has begun
    public synchronized Round begin(long iteration, Set<Integer> partitions, Map<String, String> properties) {
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a checkpoint has at least one partition");
        }
        current.ifPresent(Round::rollBack);
        long number = prepare();
        nextNumber++;
        Round round = new Round(number, iteration, partitions, properties);
        current = Optional.of(round);
        return round;
    }

    /// Deletes old checkpoints. After its first commit the coordinator looks up which checkpoints exist; from then
    /// on it keeps the list itself.
    private void retain(long committed) {
        if (kept.isEmpty()) {
            catalog.retain(retained);
            kept.addAll(
                    catalog.complete().reversed().stream().map(Manifest::number).toList());
        } else {
            kept.add(committed);
        }
        while (kept.size() > retained) {
            catalog.discard(kept.getFirst());
            kept.removeFirst();
        }
    }

    /// The state of a round.
    public enum State {
        /// Some partitions have not answered.
        COLLECTING,

        /// The checkpoint is complete and durable.
        COMMITTED,

        /// The round has failed, and its pieces are deleted.
        ROLLED_BACK
    }

    /// One checkpoint that is being made.
    public final class Round {
        private final long number;
        private final long iteration;
        private final Map<String, String> properties;
        private final Set<Integer> missing;
        private final Map<Integer, Piece> pieces = new TreeMap<>();
        private State state = State.COLLECTING;

        private Round(long number, long iteration, Set<Integer> partitions, Map<String, String> properties) {
            this.number = number;
            this.iteration = iteration;
            this.missing = new TreeSet<>(partitions);
            this.properties = Map.copyOf(properties);
        }

        /// The number that pieces are stored under.
        ///
        /// @return the number
        public long number() {
            return number;
        }

        /// Notes that a partition has stored its piece. The last one commits the checkpoint and deletes
        /// checkpoints that are no longer kept. Repeated answers, and those after the end of the round, change
        /// nothing.
        ///
        /// @param piece the piece that the partition has stored
        /// @return the state of the round now
        /// @throws CheckpointException if the checkpoint cannot be committed; then it is rolled back
        /// @throws IllegalArgumentException if the partition was not asked
        public State acknowledge(Piece piece) {
            synchronized (CheckpointCoordinator.this) {
                if (state != State.COLLECTING) {
                    return state;
                }
                if (!missing.remove(piece.partition()) && !pieces.containsKey(piece.partition())) {
                    throw new IllegalArgumentException(
                            "partition " + piece.partition() + " was not asked for " + catalog.scope() + "#" + number);
                }
                pieces.put(piece.partition(), piece);
                if (missing.isEmpty()) {
                    commit();
                }
                return state;
            }
        }

        private void commit() {
            try {
                catalog.commit(
                        new Manifest(number, iteration, clock.instant(), properties, List.copyOf(pieces.values())));
            } catch (IllegalStateException e) {
                // The checkpoint of another process is complete, so its pieces must not be deleted.
                state = State.ROLLED_BACK;
                current = Optional.empty();
                throw e;
            } catch (RuntimeException e) {
                rollBack();
                throw e;
            }
            state = State.COMMITTED;
            current = Optional.empty();
            tidy("old checkpoints of " + catalog.scope(), () -> retain(number));
        }

        /// Ends the round because a partition has failed, or because the driver stops waiting. Deletes the
        /// stored pieces if the store can be reached. Does nothing after a commit.
        ///
        /// @return the state of the round now
        public State rollBack() {
            synchronized (CheckpointCoordinator.this) {
                if (state == State.COLLECTING) {
                    state = State.ROLLED_BACK;
                    current = Optional.empty();
                    lotEnd = nextNumber; // the reservation of the lot may be deleted with the round
                    tidy(
                            "the pieces of the checkpoint " + catalog.scope() + "#" + number,
                            () -> catalog.discard(number));
                }
                return state;
            }
        }

        /// The partitions that have not answered yet.
        ///
        /// @return the partitions, in order
        public List<Integer> missing() {
            synchronized (CheckpointCoordinator.this) {
                return new ArrayList<>(missing);
            }
        }

        /// The state of the round.
        ///
        /// @return the state
        public State state() {
            synchronized (CheckpointCoordinator.this) {
                return state;
            }
        }
    }
}
