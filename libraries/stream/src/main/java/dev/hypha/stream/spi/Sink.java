package dev.hypha.stream.spi;

import dev.hypha.DistributedRuntime;
import dev.hypha.stream.DataType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Where the results of an output go. Each worker writes on its own thread, so a [Writer] may block; it should end
/// when it is interrupted.
///
/// After an [IOException] the writer is closed, and a new one repeats the call, for as long as it takes. A
/// [RefusedResultsException] names results that the sink can never take. Any other exception ends the job. Messages of
/// both are shown to users, so they must not contain secrets.
public interface Sink<T> {
    /// Checks at submission that the sink can take results of a type.
    ///
    /// @throws IllegalArgumentException if it cannot, with the reason and the remedy
    default void check(DataType<T> type) {}

    /// The path that a file of results could have, if the sink writes files. See [Source#wouldRead].
    default Optional<Path> exampleFile(DataType<T> type) {
        return Optional.empty();
    }

    /// Opens a writer that delivers at least once.
    Writer<T> open(Context<T> context) throws IOException;

    /// What a writer needs to know.
    ///
    /// @param lane names one sequence of results: job, run, output and worker. It stays the same after a recovery.
    ///     It has at most 150 of the characters `a-z A-Z 0-9 . _ -`
    /// @param type the type of the results
    /// @param runtime the worker's node, if the job has one
    record Context<T>(String lane, DataType<T> type, Optional<DistributedRuntime> runtime) {}

    /// Writes results as they come. One thread at a time calls it.
    @FunctionalInterface
    interface Writer<T> extends Closeable {
        /// Writes results, and returns when the destination has them for good.
        void write(Iterable<T> results) throws IOException, InterruptedException;

        @Override
        default void close() throws IOException {}
    }
}
