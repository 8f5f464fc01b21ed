package dev.hypha.graph.internal.engine;

import java.util.List;

/// The state of a job when a superstep has ended on all workers.
///
/// @param superstep the superstep
/// @param active the number of vertices that are active in the next superstep
/// @param messages the number of edges along which values arrived in it
/// @param aggregated the results of the aggregators
record Barrier(long superstep, long active, long messages, List<Double> aggregated) {
    Barrier {
        aggregated = List.copyOf(aggregated);
    }

    /// The state before the first superstep.
    ///
    /// @param identities the values with which the aggregators begin
    static Barrier initial(List<Double> identities) {
        return new Barrier(0, 0, 0, identities);
    }
}
