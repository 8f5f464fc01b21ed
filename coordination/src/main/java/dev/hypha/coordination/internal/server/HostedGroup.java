package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.Group;
import dev.hypha.coordination.spi.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Answers the requests to one replica. Only the leader answers clients. Thread safe; never blocks.
public final class HostedGroup {
    private final int number;
    private final Group<Entry, Result> group;
    private final GroupReplica replica;
    private final Exchange exchange;
    private final Comparison comparison;
    private volatile String withdrawn = "";

    /// Only used by the ticker.
    private CompletableFuture<?> expiring = CompletableFuture.completedFuture(true);

    HostedGroup(int number, Group<Entry, Result> group, GroupReplica replica, Exchange exchange) {
        this.number = number;
        this.group = group;
        this.replica = replica;
        this.exchange = exchange;
        this.comparison = new Comparison(this, exchange);
    }

    int number() {
        return number;
    }

    Group<Entry, Result> group() {
        return group;
    }

    public GroupReplica replica() {
        return replica;
    }

    Comparison comparison() {
        return comparison;
    }

    CompletableFuture<Reply> handle(Request.Action action) {
        // A comparison needs the digest of each replica, so followers answer this query too.
        if (action instanceof Request.Read(Query.DigestOf digest, var _)) {
            return replica.await(digest).thenApply(Reply::of);
        }
        OptionalLong term = group.leading();
        if (term.isEmpty() || !withdrawn.isEmpty()) {
            return CompletableFuture.completedFuture(redirect());
        }
        return switch (action) {
            case Request.Propose(var origin, var command, boolean votes) ->
                group.propose(new Entry(origin, replica.stamp(term.getAsLong()), command))
                        .handle((commit, failure) -> failure != null
                                ? redirect()
                                : new Reply.Decided(
                                        commit.result(),
                                        commit.index(),
                                        votes ? commit.votes().get() : List.of()));
            case Request.Read(Query query, var _)
            when query.waits() -> replica.await(query).thenApply(Reply::of);
            case Request.Read(Query query, Reads reads) ->
                group.confirmLeadership(reads).handle((_, failure) -> {
                    Result result = replica.evaluate(query);
                    // The term is checked after the read, because this member may have stepped down meanwhile.
                    return failure != null || !group.leading().equals(term) ? redirect() : Reply.of(result);
                });
            case Request.Compare() -> comparison.run();
            case Request.Order _ -> CompletableFuture.completedFuture(Reply.failed("this node takes no orders"));
        };
    }

    CompletableFuture<Reply> propose(Command command) {
        return handle(new Request.Propose(Entry.Origin.NONE, command, false));
    }

    /// Sends an order to another member of the group.
    ///
    /// @param state what this member knew when it decided
    CompletableFuture<Reply> order(Request.Verb verb, String member, GroupState state) {
        Request.Order order = new Request.Order(
                verb, member, state.leadership().term(), state.log().membersIndex());
        return exchange.ask(EngineContext.nodeOf(member), new Request.ToGroup(number, order), Duration.ofSeconds(10));
    }

    private Reply redirect() {
        GroupState state = report().state();
        NodeId self = exchange.self();
        Optional<NodeId> leader = state.leadership().leader().map(EngineContext::nodeOf);
        String why = !state.trouble().isEmpty()
                ? "cannot use its replica (" + state.trouble() + ")"
                : leader.isEmpty()
                        ? "knows no leader"
                        : leader.get().equals(self)
                                ? "leads, but has no answer from a majority"
                                : "follows " + leader.get();
        return new Reply.Retry(leader.filter(other -> !other.equals(self)), "node " + self + " " + why);
    }

    /// Stops answering clients. The member keeps voting until it is removed, because its log is intact.
    void withdraw(String why) {
        withdrawn = why;
    }

    Reply.ReplicaReport report() {
        GroupState state = group.state();
        return new Reply.ReplicaReport(
                withdrawn.isEmpty()
                        ? state
                        : new GroupState(
                                GroupState.Health.WITHDRAWN,
                                withdrawn,
                                state.leadership(),
                                state.members(),
                                state.log()),
                replica.lastDigest());
    }

    /// Ends queries that have waited long enough, and lets claims expire.
    public void tick(long now) {
        replica.expireQueries(deadline -> now - deadline >= 0);
        if (replica.nextExpiry() != Long.MAX_VALUE && expiring.isDone()) {
            OptionalLong term = group.leading();
            if (term.isPresent() && replica.stamp(term.getAsLong()).millis() >= replica.nextExpiry()) {
                // Claims expire only when an entry is applied, so an idle group needs one.
                expiring = propose(new Command.Tick());
            }
        }
    }
}
