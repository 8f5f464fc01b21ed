package dev.hypha.stream.spi;

import dev.hypha.stream.DataType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Where the events of an input come from. A source only describes that: each worker opens its own [Reader], and
/// opens a new one after each recovery.
///
/// An [IOException] makes the job recover from its last checkpoint. Any other exception ends the job.
public interface Source<T> {
    /// The name of the format of [Reader#position], such as `files`. A job does not resume with another kind.
    String kind();

    /// Whether a reader can continue at a stored position. If not, the job cannot deliver exactly once.
    boolean isReplayable();

    /// Checks at submission that the source can provide events of a type.
    ///
    /// @throws IllegalArgumentException if it cannot, with the reason and the remedy
    default void check(DataType<T> type) {}

    /// Whether the source would read a file that appears while the job runs. A job that would read its own results for
    /// ever is refused.
    default boolean wouldRead(Path file) {
        return false;
    }

    /// The source for an input whose events are only rows of a joined table. A row that is read again does no harm
    /// there, so the source can read data again that has been changed.
    default Source<T> asTable() {
        return this;
    }

    /// Opens the reader of one worker.
    Reader<T> open(Context<T> context) throws IOException;

    /// What a reader needs to know.
    ///
    /// @param job the name of the job
    /// @param type the type of the events
    /// @param worker the number of this worker, from 0
    /// @param workers the number of workers, which may differ after each recovery
    /// @param positions the positions of *all* workers in the last checkpoint; empty at the job's first start
    /// @param silence after how long a silent partition no longer holds event time back
    record Context<T>(String job, DataType<T> type, int worker, int workers, List<byte[]> positions, Duration silence) {
        /// Whether this worker reads the partition with a number or hash.
        public boolean owns(long partition) {
            return Math.floorMod(partition, workers) == worker;
        }
    }

    /// One worker's share of a source. Only the worker's thread calls it and its partitions, and all workers wait
    /// meanwhile, so no method should wait for input.
    interface Reader<T> extends Closeable {
        /// The current partitions of this worker; called once in each round. The first answer must be complete,
        /// or contain a partition that is [Supply#UNAVAILABLE] until it is. A partition that is no longer
        /// listed no longer holds event time back.
        List<? extends Partition<T>> partitions() throws IOException;

        /// Whether no further partitions will appear, so that the input ends when the current ones have.
        boolean isComplete();

        /// The position after the last emitted event, for the partitions that this worker owns.
        byte[] position();

        /// Learns that a committed checkpoint has the last [#position]. The call is left out if the worker ends first.
        default void committed() {}

        @Override
        default void close() throws IOException {}
    }

    /// A sequence of events with its own event time, such as a file or a partition of a topic.
    interface Partition<T> {
        /// Identifies the partition among those of all workers, also after a recovery.
        String id();

        /// The name in explanations. While the partition is unavailable, it should include the reason.
        default String name() {
            return id();
        }

        /// Emits the next events, up to about 2,000. Exceptions of the emitter must pass through.
        Supply read(Emitter<T> out) throws IOException;
    }

    /// The state of a partition after a read.
    enum Supply {
        /// More events are waiting.
        MORE,
        /// All current events have been read. Only this counts as silence.
        CAUGHT_UP,
        /// There may be events that cannot be read now. The partition holds event time back.
        UNAVAILABLE,
        /// There will be no more events.
        ENDED
    }
}
