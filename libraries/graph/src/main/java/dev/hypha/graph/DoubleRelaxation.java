package dev.hypha.graph;

/// A program in which every vertex has a `double`. It is lowered to the smallest value that the neighbours offer,
/// until nothing changes. An edge adds its weight to the value that travels along it; the graph must have weights. They
/// may be negative, but a cycle whose sum is negative fails the job.
///
/// The engine may use a lowered value within the superstep that lowered it. The result is the same and takes fewer
/// supersteps; how many depends on how the graph is partitioned.
public non-sealed interface DoubleRelaxation extends GraphProgram {
    /// The value of a vertex that has not been reached. Such a vertex offers nothing to its neighbours.
    double UNREACHED = Double.POSITIVE_INFINITY;

    /// The vertex's value before the first superstep.
    ///
    /// @param superstep superstep 0
    /// @param vertex the vertex
    /// @return the value, or [#UNREACHED]
    double initial(Superstep superstep, int vertex);

    @Override
    default int superstepsMax() {
        return Integer.MAX_VALUE;
    }
}
