package dev.hypha.spi;

import dev.hypha.NodeInfo;

/// A strategy of the application for choosing one of the nodes that may run a call.
///
/// Implementations are found by the `ServiceLoader` and are used by `Strategy.Custom`. They are called from
/// many threads, for every call, before it is sent: they should be quick and must not block.
public interface PlacementStrategy {
    /// The name by which placements refer to it.
    ///
    /// @return the name, unique on the class path
    String name();

    /// Chooses a node.
    ///
    /// @param candidates the nodes with the best score that have not refused the call, at least one, in the
    ///     order of their names
    /// @param argument the argument from the placement
    /// @param sequence the number of the call in its runtime, for breaking ties
    /// @return the index of the chosen candidate. If it is out of range, no node is chosen and the call is
    ///     `Unplaceable`. The same happens if this method throws; the exception is logged
    int choose(Candidates candidates, String argument, long sequence);

    /// The nodes to choose from.
    interface Candidates {
        /// The number of candidates.
        ///
        /// @return at least 1
        int size();

        /// A candidate.
        ///
        /// @param index from 0
        /// @return the node
        NodeInfo node(int index);

        /// The number of unfinished calls of this runtime on a candidate.
        ///
        /// @param index from 0
        /// @return the count
        long load(int index);

        /// The number of processors of a candidate.
        ///
        /// @param index from 0
        /// @return 0 if it is not known, as for a node of an earlier release
        default int processors(int index) {
            return 0;
        }
    }
}
