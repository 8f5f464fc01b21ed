package dev.hypha.sql.spi;

import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A scan in the process in which the query began. The process may have more rights than the user, so a reader either
/// asks through [#operator], or checks the user's rights before it calls its library.
public interface ClusterScan extends Scan {
    /// Asks [#workers] on behalf of the user.
    Operator operator();

    /// The workers whose rows are wanted.
    ///
    /// @throws InterruptedException if the query is cancelled
    Collection<NodeId> workers() throws InterruptedException;

    /// How long to wait for a node.
    Duration patience();

    /// Throws if the query is cancelled, or beyond its deadline. For readers that ask many times.
    void requireTime() throws InterruptedException;

    /// The users on whose behalf the query runs; empty if it has the rights of the process itself.
    List<Requester> users();

    /// Ends the query unless all users have a permission.
    ///
    /// @param function the function concerned, or [dev.hypha.security.Access#SOME_FUNCTION]
    void require(Permission permission, String function);

    /// Returns why a user lacks a permission; empty if all have it.
    default Optional<String> denial(Permission permission, String function) {
        return users().stream()
                .flatMap(user -> user.denial(permission, function).stream())
                .findFirst();
    }

    /// Whether all users may see what a node has. If not, the node counts as missing.
    default boolean admits(NodeId node) {
        boolean allowed = users().stream().allMatch(user -> user.mayRead(node));
        if (!allowed) {
            missing(node, "the user lacks the permission read-state there");
        }
        return allowed;
    }

    /// Returns the answers of the nodes that have answered. The others count as missing; if all deny the question,
    /// the query ends.
    <A> Map<NodeId, A> answered(Answers<A> answers);
}
