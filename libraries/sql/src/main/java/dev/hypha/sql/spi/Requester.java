package dev.hypha.sql.spi;

import dev.hypha.NodeId;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.Optional;

/// A user for whom a process runs a query. Nodes check the user's identity themselves; the other methods decide about
/// what the process reads with its own rights, such as registers.
public interface Requester {
    /// The identity that policies match.
    Identity identity();

    /// Returns why the user lacks a permission; empty if the user has it.
    ///
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    Optional<String> denial(Permission permission, String function);

    /// Whether the user's policy has a version, and so refuses what one without a version allows.
    default boolean hasPolicyVersion() {
        return false;
    }

    /// Whether the user has `read-state` on a node.
    boolean mayRead(NodeId node);
}
