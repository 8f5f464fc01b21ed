package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;

/// Brings the requests of registers and locks to their state: a [Router] to the groups of the cluster, or a ledger's
/// client to its member. Replies are final, and cancelling one ends the repetitions.
public interface Routes {
    /// Sends a command, which takes effect at most once.
    CompletableFuture<Reply> propose(Command command, boolean votes, Duration timeout);

    CompletableFuture<Reply> read(Query query, Reads reads, Duration timeout);

    /// Sends a request to one group.
    ///
    /// @param group chooses the group, given their number
    CompletableFuture<Reply> send(IntUnaryOperator group, Request.Action action, Duration timeout);

    /// Completes when the commands that were sent so far can no longer overtake a later one.
    CompletableFuture<?> afterEarlierProposals();

    int groups();

    /// Whether [#send] takes a [Request.RenewAll].
    default boolean renewsTogether() {
        return false;
    }

    /// The exception for an operation that is not possible.
    ///
    /// @param message with its code
    default RuntimeException notPossible(String message) {
        return new IllegalStateException(message);
    }
}
