package dev.hypha.membership;

import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import java.util.List;

/// A node, as it describes itself to the others.
///
/// @param id its name
/// @param incarnation the start of its process in milliseconds since 1970, not negative; of two processes with one
///     name, the higher one wins
/// @param endpoints the endpoints at which others connect to it, best first; at most [#ENDPOINTS_MAX]
/// @param facts its facts, such as labels, taints and load
/// @param standing its own state, such as joining or active
public record Member(NodeId id, long incarnation, List<String> endpoints, NodeFacts facts, Standing standing) {
    /// The largest number of endpoints of a node.
    public static final int ENDPOINTS_MAX = 16;

    /// Copies the endpoints and checks the bounds.
    public Member {
        endpoints = List.copyOf(endpoints);
        if (incarnation < 0) {
            throw new IllegalArgumentException("an incarnation must not be negative, was " + incarnation);
        }
        if (endpoints.size() > ENDPOINTS_MAX) {
            throw new IllegalArgumentException(
                    "a node has at most " + ENDPOINTS_MAX + " endpoints, was " + endpoints.size());
        }
    }

    /// Describes a node that starts.
    ///
    /// @param id its name
    /// @param incarnation the start of its process
    /// @param endpoints the endpoints at which others connect to it
    /// @param facts its facts, such as labels, taints and load
    /// @return the member, [Standing#JOINING]
    public static Member starting(NodeId id, long incarnation, List<String> endpoints, NodeFacts facts) {
        return new Member(id, incarnation, endpoints, facts, Standing.JOINING);
    }

    /// This member with another standing.
    ///
    /// @param replacement the standing
    /// @return the new member
    public Member with(Standing replacement) {
        return new Member(id, incarnation, endpoints, facts, replacement);
    }

    /// This member with other facts.
    ///
    /// @param replacement the facts
    /// @return the new member
    public Member with(NodeFacts replacement) {
        return new Member(id, incarnation, endpoints, replacement, standing);
    }
}
