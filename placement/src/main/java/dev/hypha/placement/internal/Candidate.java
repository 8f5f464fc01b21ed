package dev.hypha.placement.internal;

import dev.hypha.NodeInfo;
import java.util.Map;

/// A node that can receive calls, with the data that the placing node has about it.
public interface Candidate {
    /// The data that the node reports about itself.
    ///
    /// @return its name, labels, taints and state
    NodeInfo info();

    /// Whether the node gets calls only if no other may: membership suspects that it is dead, or abandoned calls hold
    /// its processors.
    ///
    /// @return true if so
    boolean isLastResort();

    /// The number of its processors.
    ///
    /// @return 0 if it does not report them
    int processors();

    /// Whether the node can run a function, according to its reports and refusals.
    ///
    /// @param function the id of the function
    /// @return true if nothing is known to be missing
    boolean canRun(long function);

    /// Whether the node can run every function of the placing node.
    ///
    /// @return true if functions need not be checked one by one
    boolean canRunAll();

    /// Whether the node offers a version of a unit of code.
    ///
    /// @param version such as `shop:2`
    /// @return false unless it has reported so
    default boolean offers(String version) {
        return false;
    }

    /// Whether a call that requires these resources would have to wait there, according to the last reports.
    ///
    /// @param resources the required amounts by name
    /// @return true if so
    boolean isFull(Map<String, Long> resources);

    /// The load of the node.
    ///
    /// @return the number of unfinished calls there that the placing node knows
    long load();

    /// Whether the node accepts calls now.
    ///
    /// @return true if it is connected, and neither drains nor has left
    default boolean isUsable() {
        return info().state() == NodeInfo.State.ACTIVE;
    }
}
