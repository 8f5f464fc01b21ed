package dev.hypha.graph;

import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// A program in Pregel's own model: vertices have values of any type, and send messages of any type to any vertices.
/// Values and messages are objects, so this is several times slower than the primitive kinds.
///
/// A vertex computes in superstep 1, and in each later one unless it has halted and no message has arrived. The job
/// ends when all vertices have halted and no message is in transit.
///
/// @param <V> the type of the values
/// @param <M> the type of the messages; immutable, because messages within a worker are passed by reference
public non-sealed interface VertexProgram<V, M> extends GraphProgram {
    /// How values are stored in checkpoints.
    ///
    /// @return their type
    ValueType<V> valueType();

    /// How messages are sent and stored.
    ///
    /// @return their type
    ValueType<M> messageType();

    /// Combines two messages for the same vertex into one, if that is possible. The function gets copies of the
    /// messages, so it may change and return one of them.
    ///
    /// @return an associative and commutative operation, or empty
    default Optional<BinaryOperator<M>> combiner() {
        return Optional.empty();
    }

    /// The vertex's value before the first superstep.
    ///
    /// @param superstep superstep 0
    /// @param vertex the vertex
    /// @return the value
    V initial(Superstep superstep, int vertex);

    /// Executes one vertex's part of a superstep.
    ///
    /// @param vertex the vertex; valid during the call
    /// @param messages the messages that it has received. Those sent to all neighbours are in the order of the
    ///     senders' partition and id. To be iterated once, during the call
    void compute(Vertex<V, M> vertex, Iterable<M> messages);

    /// Converts the last value of a vertex to what the sink gets.
    ///
    /// @param value the value
    /// @param ids gives the ids of vertices that the value names
    /// @return the value itself by default; a [ResultRow] for several columns
    default @Nullable Object result(V value, VertexIds ids) {
        return value;
    }

    /// The context of a vertex during a superstep.
    ///
    /// @param <V> the type of the values
    /// @param <M> the type of the messages
    interface Vertex<V, M> {
        /// The superstep, with its aggregators and the properties of the graph.
        ///
        /// @return the superstep
        Superstep superstep();

        /// The vertex's id.
        ///
        /// @return the id
        long id();

        /// The vertex's value.
        ///
        /// @return the value
        V value();

        /// Changes the vertex's value.
        ///
        /// @param value the new value
        void value(V value);

        /// The number of edges that leave the vertex.
        ///
        /// @return the number
        int outDegree();

        /// The vertex at the other end of an edge.
        ///
        /// @param edge from 0 to [#outDegree] - 1
        /// @return the neighbour's id; ids ascend within a partition
        long neighbour(int edge);

        /// An edge's weight.
        ///
        /// @param edge from 0 to [#outDegree] - 1
        /// @return its weight, or 1 if the graph has none
        double weight(int edge);

        /// Sends a message to all neighbours in the direction of the program. It replaces a message that was
        /// sent to them earlier in this superstep. Each worker receives it once, however many neighbours are
        /// there.
        ///
        /// @param message the message that they receive in the next superstep
        void sendToNeighbours(M message);

        /// Sends a message to any vertex.
        ///
        /// @param id the vertex; a message to one that does not exist fails the job
        /// @param message the message that it receives in the next superstep
        void send(long id, M message);

        /// Deactivates the vertex until it receives a message.
        void halt();
    }
}
