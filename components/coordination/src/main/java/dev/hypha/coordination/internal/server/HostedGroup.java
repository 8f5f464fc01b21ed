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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Answers the requests to one replica. Only the leader answers clients. Thread safe; never blocks.
public final class HostedGroup {
    /// A member that restarts counts from the last entry, so the time is written this often while something expires
    /// soon.
    private static final long TIME_PERIOD_MILLIS = 1_000;

    /// For later ends, the entries of the periodic comparison are enough.
    private static final long SOON_MILLIS = Duration.ofHours(1).toMillis();

    private final int number;
    private final Group<Entry, Result> group;
    private final GroupReplica replica;
    private final Exchange exchange;
    private final Comparison comparison;
    private final TermOpening opening;
    private final SpaceWarnings spaceWarnings = new SpaceWarnings();
    private volatile String withdrawn = "";

    /// Only used by the ticker.
    private CompletableFuture<?> upkeep = CompletableFuture.completedFuture(true);

    HostedGroup(int number, Group<Entry, Result> group, GroupReplica replica, Exchange exchange) {
        this.number = number;
        this.group = group;
        this.replica = replica;
        this.exchange = exchange;
        this.comparison = new Comparison(this, exchange);
        this.opening = new TermOpening(group, replica, exchange::formatOf);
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

    TermOpening opening() {
        return opening;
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
            case Request.Propose propose -> proposeInOpenTerm(propose, term.getAsLong());
            case Request.RenewAll(List<Command.Claim> claims) -> renewAll(claims, term.getAsLong());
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
            case Request.MoveLeader(NodeId node)
            when node.equals(exchange.self()) -> CompletableFuture.completedFuture(Reply.DONE);
            case Request.MoveLeader _, Request.Reload _ ->
                CompletableFuture.completedFuture(
                        OperatorOrders.refusal("node " + exchange.self() + " has the only replica of group " + number));
        };
    }

    /// They need no session, because a renewal that is repeated does no harm.
    private CompletableFuture<Reply> renewAll(List<Command.Claim> claims, long term) {
        List<CompletableFuture<Reply>> replies = claims.stream()
                .map(claim -> proposeInOpenTerm(
                        new Request.Propose(Entry.Origin.NONE, new Command.Renew(claim), false), term))
                .toList();
        return Exchange.all(replies).thenApply(_ -> {
            List<Long> gone = new ArrayList<>();
            for (int each = 0; each < claims.size(); each++) {
                Reply reply = replies.get(each).join();
                if (!(reply instanceof Reply.Decided decided)) {
                    return reply;
                } else if (decided.result() instanceof Result.Gone) {
                    gone.add(claims.get(each).id());
                }
            }
            return new Reply.Renewed(gone);
        });
    }

    private CompletableFuture<Reply> proposeInOpenTerm(Request.Propose propose, long term) {
        Optional<CompletableFuture<Boolean>> opened = opening.open(term);
        if (opened.isPresent()) {
            return opened.get()
                    .thenCompose(committed ->
                            committed ? append(propose, term) : CompletableFuture.completedFuture(redirect()));
        } else if (propose.format() == 1) {
            return append(propose, term);
        }
        // A deposed leader must not refuse what its successor may have done.
        List<NodeId> behind = opening.behind();
        return group.confirmLeadership(Reads.LINEARIZABLE)
                .handle((_, failure) -> failure != null || behind.isEmpty() ? redirect() : Reply.notUpgraded(behind));
    }

    private CompletableFuture<Reply> append(Request.Propose propose, long term) {
        return group.propose(new Entry(propose.origin(), replica.stamp(term), propose.command()))
                .handle((commit, failure) -> failure != null
                        ? redirect()
                        : new Reply.Decided(
                                commit.result(),
                                commit.index(),
                                propose.votes() ? commit.votes().get() : List.of()));
    }

    /// Opens the term of a leader also if nobody writes, so that a watch of a restored group gets its reset.
    void openTerm() {
        group.leading().ifPresent(term -> {
            var unusedStage = opening.open(term);
        });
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

    Reply redirect() {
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

    /// Writes the time if this member leads and something can expire, so that its successor continues from there.
    CompletableFuture<Reply> writeTime() {
        return replica.nextExpiry() == Long.MAX_VALUE || group.leading().isEmpty()
                ? CompletableFuture.completedFuture(Reply.DONE)
                : propose(new Command.Tick());
    }

    /// The same for several groups, for a member that is about to resign. It waits for a second at most.
    static void writeTime(Collection<HostedGroup> groups) {
        Exchange.all(groups.stream().map(HostedGroup::writeTime).toList())
                .handle((_, _) -> true)
                .completeOnTimeout(false, TIME_PERIOD_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /// Ends queries that have waited long enough, lets claims and registers expire, and drops empty spaces.
    public void tick(long now) {
        replica.expireQueries(deadline -> now - deadline >= 0);
        spaceWarnings.tick(now, replica::sizes);
        if (upkeep.isDone()) {
            if (isTimeDue()) {
                upkeep = writeTime();
            } else if (replica.hasManyEmptySpaces() && group.leading().isPresent() && allDropEmptySpaces()) {
                upkeep = propose(Command.droppingEmptySpaces());
            }
        }
    }

    /// Things expire only when an entry is applied, so an idle group needs one.
    private boolean isTimeDue() {
        long expiry = replica.nextExpiry();
        OptionalLong term = expiry == Long.MAX_VALUE ? OptionalLong.empty() : group.leading();
        if (term.isEmpty()) {
            return false;
        }
        long time = replica.stamp(term.getAsLong()).millis();
        return time >= expiry
                || (expiry - time <= SOON_MILLIS && time - replica.lastStamp().millis() >= TIME_PERIOD_MILLIS);
    }

    /// A member that kept them would differ in the next comparison.
    private boolean allDropEmptySpaces() {
        return group.state().members().stream()
                .allMatch(member ->
                        exchange.formatOf(EngineContext.nodeOf(member)).orElse(0) >= 3);
    }
}
