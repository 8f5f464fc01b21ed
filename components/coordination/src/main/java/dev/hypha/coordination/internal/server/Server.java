package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The replicas of a node. Thread safe.
public interface Server {

    /// Answers a request to a replica, without blocking.
    CompletableFuture<Reply> handle(int group, Request.Action action);

    Reply.Report report();

    /// The replicas that are open, by the numbers of their groups.
    Map<Integer, HostedGroup> groups();

    /// Begins the work in the background.
    ///
    /// @param coordination the node's own client
    default void start(Coordination coordination) {}

    /// Reports that a node has connected or disconnected.
    default void peersChanged() {}

    /// Hands the leadership of all groups to other members.
    default void leave() {}

    void close();
}
