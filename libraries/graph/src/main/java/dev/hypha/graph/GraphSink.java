package dev.hypha.graph;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The destination of a job's results: a value for each vertex, by partition.
public interface GraphSink {
    /// Begins a partition. Partitions are written on several threads at once. If a worker is lost, its partitions
    /// are written again: the last version counts.
    ///
    /// @param part the partition
    /// @return a writer for the partition's vertices
    /// @throws IOException if it cannot be written
    Writer open(Part part) throws IOException;

    /// Whether its writers [take ids that are texts][Writer#write(String, Object)]. If not, a job over a
    /// [TextIdSource] fails before it loads the graph.
    ///
    /// @return false by default
    default boolean takesTextIds() {
        return false;
    }

    /// A partition of the results of an execution. A job that is recovered or resumed has several executions,
    /// each of which writes all partitions, none, or only some of them.
    ///
    /// @param job a unique name of the job
    /// @param run a unique name of the execution
    /// @param partition the partition's number, from 0
    /// @param partitions the number of partitions
    record Part(String job, String run, int partition, int partitions) {}

    /// Discards all results.
    ///
    /// @return a sink
    static GraphSink none() {
        return new CallbackSink((vertex, value) -> {}, Optional.of((vertex, value) -> {}));
    }

    /// Passes results to a function of this process. Only for jobs that run within one process.
    ///
    /// @param results is called on several threads at once, but once for each vertex; values are `Long`,
    ///     `Double`, or the program's own type of values
    /// @return a sink
    static GraphSink callback(Results results) {
        return new CallbackSink(results, Optional.empty());
    }

    /// As [#callback], with each id as a text. For a [TextIdSource], and also for ids that are numbers.
    ///
    /// @param results receives the id and the value of each vertex
    /// @return a sink
    static GraphSink callbackWithTextIds(BiConsumer<String, Object> results) {
        return new CallbackSink((vertex, value) -> results.accept(Long.toString(vertex), value), Optional.of(results));
    }

    /// Receives results.
    @FunctionalInterface
    interface Results {
        /// Receives the result of a vertex.
        ///
        /// @param vertex the vertex's id
        /// @param value its value
        void accept(long vertex, Object value);
    }

    /// Writes the results of one partition, in the order of ids.
    interface Writer extends AutoCloseable {
        /// Writes the result of a vertex.
        ///
        /// @param vertex the vertex's id
        /// @param value its value
        /// @throws IOException if it cannot be written
        default void write(long vertex, long value) throws IOException {
            write(vertex, (Object) value);
        }

        /// Writes the result of a vertex.
        ///
        /// @param vertex the vertex's id
        /// @param value its value
        /// @throws IOException if it cannot be written
        default void write(long vertex, double value) throws IOException {
            write(vertex, (Object) value);
        }

        /// Writes the result of a vertex.
        ///
        /// @param vertex the vertex's id
        /// @param value its value
        /// @throws IOException if it cannot be written
        void write(long vertex, Object value) throws IOException;

        /// Writes the result of a vertex of a [TextIdSource]. Called only if the sink [#takesTextIds].
        ///
        /// @param vertex the vertex's id
        /// @param value its value
        /// @throws IOException if it cannot be written
        default void write(String vertex, Object value) throws IOException {
            throw new UnsupportedOperationException("a sink that takes text ids implements write(String, Object)");
        }

        /// Completes the partition, which may then be published.
        ///
        /// @throws IOException if it cannot be completed
        void complete() throws IOException;

        /// Frees resources; a partition that is not complete is discarded.
        @Override
        void close() throws IOException;
    }
}
