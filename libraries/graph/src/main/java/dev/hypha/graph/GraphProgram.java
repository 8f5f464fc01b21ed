package dev.hypha.graph;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The program that vertices run in supersteps. Choose the most specific kind that fits.
///
/// One instance serves all workers of a process, on several threads at once: it must not keep state between calls.
public sealed interface GraphProgram
        permits DoubleRelaxation, DoubleVertexProgram, LongRelaxation, LongVertexProgram, VertexProgram {
    /// The direction in which values travel along edges.
    ///
    /// @return forward by default
    default Direction direction() {
        return Direction.FORWARD;
    }

    /// The aggregators: all vertices add numbers to them in a superstep, and read the results in the next one.
    ///
    /// @return how each of them is combined; programs refer to an aggregator by its position in this list
    default List<Aggregator> aggregators() {
        return List.of();
    }

    /// The maximum number of supersteps. A job ends earlier when no vertex has a value to send.
    ///
    /// @return at least 0
    int superstepsMax();

    /// Explains the error in a job whose vertices have nothing to send after the initial values are set, such as
    /// a search from a vertex that the graph does not have. The job fails with this message.
    ///
    /// @return the message; empty if this is no error: the job then ends at once, with the initial values
    default Optional<String> faultIfSilent() {
        return Optional.empty();
    }

    /// Whether the result depends on the weights of edges. A job over a graph without weights then fails. A
    /// [DoubleRelaxation] needs them in any case.
    ///
    /// A [DoubleVertexProgram] gets each value multiplied by the weight of its edge. That needs the direction
    /// `FORWARD`, the combiner `SUM`, and finite weights of at least 0.
    ///
    /// @return false by default
    default boolean needsEdgeWeights() {
        return false;
    }

    /// Whether the value of a vertex is the number of a vertex, as the label of a component. If ids are texts, results
    /// then have that vertex's text. A [VertexProgram] converts its values [itself][VertexProgram#result].
    ///
    /// @return false by default
    default boolean valuesAreVertices() {
        return false;
    }

    /// The fields of this program that may differ from those of the program that has made a checkpoint, such as a
    /// number of iterations. If any other field differs, the job warns and starts from the beginning.
    ///
    /// @return their names; none by default
    default Set<String> changeableParameters() {
        return Set.of();
    }

    /// Says what is wrong with the result if the job has reached [#superstepsMax] while vertices are still active.
    ///
    /// @param aggregated the last results of the aggregators
    /// @return a warning; empty if this is the program's usual end
    default Optional<String> warningAtLastSuperstep(List<Double> aggregated) {
        return Optional.empty();
    }

    /// Whether the program ends before [#superstepsMax]. Called after each superstep.
    ///
    /// @param superstep the superstep that has ended
    /// @param aggregated the results of its aggregators
    /// @return true to end
    default boolean endsAfter(long superstep, List<Double> aggregated) {
        return false;
    }
}
