package dev.hypha.console.spi;

import dev.hypha.NodeId;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;

/// An authenticated user, with the rights that the console's policy gives.
public interface User {
    /// The identity that policies match and logs name.
    ///
    /// @return such as `spiffe://shop/client/operator`
    Identity identity();

    /// Whether the user's policy has a version, and so refuses what one without a version allows.
    ///
    /// @return false if there is no policy
    default boolean hasPolicyVersion() {
        return false;
    }

    /// Whether the user has `read-state` on a node.
    ///
    /// @param node the node
    /// @return false if the user must not see its tasks
    boolean mayRead(NodeId node);

    /// Checks that the user has a permission on at least one node.
    ///
    /// @param permission the permission
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    /// @throws ApiException if not; the message names the rule
    void require(Permission permission, String function);

    /// Checks that the user has a permission for someone's work, a signal or a step on at least one node.
    ///
    /// @param permission the permission
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    /// @param details what the further fields of rules are compared with
    /// @throws ApiException if not; the message names the rule
    default void require(Permission permission, String function, AccessDetails details) {
        require(permission, function);
    }

    /// Checks that the user has a permission on a node.
    ///
    /// @param permission the permission
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    /// @param node the node
    /// @throws ApiException if not; the message names the rule
    void require(Permission permission, String function, NodeId node);

    /// Checks that the user has a permission for someone's work on a node.
    ///
    /// @param permission the permission
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    /// @param node the node
    /// @param details what the further fields of rules are compared with
    /// @throws ApiException if not; the message names the rule
    default void require(Permission permission, String function, NodeId node, AccessDetails details) {
        require(permission, function, node);
    }
}
