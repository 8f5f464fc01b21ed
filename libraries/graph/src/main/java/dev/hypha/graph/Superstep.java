package dev.hypha.graph;

/// The context of a program while it works on the vertices of one worker. Valid during the call; used by one thread.
///
/// Vertices are identified by the number that the program receives, which has no meaning elsewhere.
public interface Superstep {
    /// The number of this superstep.
    ///
    /// @return 0 while initial values are set, then from 1
    long number();

    /// The number of vertices of the whole graph.
    ///
    /// @return the number, which is known in superstep 0 too
    long vertexCount();

    /// The id of a vertex.
    ///
    /// @param vertex its number here
    /// @return its id
    long id(int vertex);

    /// The number of edges that leave a vertex.
    ///
    /// @param vertex its number here
    /// @return the number of distinct edges; of an undirected graph, all edges of the vertex
    int outDegree(int vertex);

    /// The sum of the weights of the edges that leave a vertex, for a [DoubleVertexProgram] that
    /// [needs weights][GraphProgram#needsEdgeWeights].
    ///
    /// @param vertex the vertex's number
    /// @return the sum; for other programs each edge counts 1
    default double outWeight(int vertex) {
        return outDegree(vertex);
    }

    /// Adds a number to an aggregator.
    ///
    /// @param aggregator its position in [GraphProgram#aggregators]
    /// @param value the number to add
    void aggregate(int aggregator, double value);

    /// The result of an aggregator in the previous superstep.
    ///
    /// @param aggregator its position in [GraphProgram#aggregators]
    /// @return the combined value; the neutral element in superstep 0
    double aggregated(int aggregator);
}
