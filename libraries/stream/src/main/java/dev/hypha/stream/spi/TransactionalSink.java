package dev.hypha.stream.spi;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// A sink that can deliver exactly once. The results of a checkpoint are stored in it. After it is committed, the sink
/// publishes them in one short transaction, together with a marker: the lane, and the number of the checkpoint.
public interface TransactionalSink<T> extends Sink<T> {
    /// Opens the transactions of one lane.
    Transactions<T> openTransactions(Context<T> context) throws IOException;

    /// After how long the destination aborts a transaction. The job then makes checkpoints so often that the results
    /// of each take a fraction of that time.
    default Optional<Duration> transactionTimeout() {
        return Optional.empty();
    }

    /// Publishes the results of one lane. One thread at a time calls it. But a worker that was taken for lost may
    /// publish the same results under the same number, at the same time or later: only one of both may have an
    /// effect.
    interface Transactions<T> extends Closeable {
        /// The largest number that was published in this lane, or 0.
        long published() throws IOException, InterruptedException;

        /// Makes all results and the marker visible, or none of them. Does nothing if this number or a larger
        /// one is published already. Numbers rise, with gaps.
        void publish(long number, Iterable<T> results) throws IOException, InterruptedException;

        @Override
        default void close() throws IOException {}
    }
}
