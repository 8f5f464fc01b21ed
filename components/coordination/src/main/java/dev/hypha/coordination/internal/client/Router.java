package dev.hypha.coordination.internal.client;

import dev.hypha.NodeId;
import dev.hypha.coordination.CoordinationException.Kind;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.OpenRequest;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Brings requests to the leaders of groups, and repeats them until their deadline. Thread safe; never blocks.
///
/// A request that is not answered quickly is also sent to another member, because its leader may be paused. The first
/// final reply to any attempt counts. A member that still has the request gets no copy.
public final class Router implements Routes {
    private static final long RESEND_NANOS = Duration.ofMillis(500).toNanos();

    /// Longer than a replica keeps a query that waits.
    private static final long WAITING_RESEND_NANOS = Duration.ofMillis(1500).toNanos();

    private static final long PAUSE_NANOS = Duration.ofMillis(40).toNanos();
    private static final int PAUSE_FACTOR_MAX = 4;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(30);

    private final Exchange exchange;
    private final Directory directory;
    private final @Nullable Function<Request.Action, CompletableFuture<Reply>> inMemory;
    private final Map<Integer, GroupSession> sessions = new ConcurrentHashMap<>();
    private final Set<PendingRequest> pendingRequests = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// Creates a router.
    ///
    /// @param inMemory the single-node engine if this node runs it; requests to it cannot be lost
    public Router(
            Exchange exchange,
            Directory directory,
            @Nullable Function<Request.Action, CompletableFuture<Reply>> inMemory) {
        this.exchange = exchange;
        this.directory = directory;
        this.inMemory = inMemory;
    }

    /// The session and the last known leader of one group.
    private static final class GroupSession {
        final int group;
        final long id = new SecureRandom().nextLong();
        final NavigableSet<Long> open = new TreeSet<>();
        long sequence;
        volatile @Nullable NodeId leader;

        GroupSession(int group) {
            this.group = group;
        }

        synchronized Entry.Origin begin() {
            open.add(++sequence);
            return new Entry.Origin(id, sequence, open.first());
        }

        synchronized void end(Entry.Origin origin) {
            open.remove(origin.sequence());
        }
    }

    @Override
    public CompletableFuture<Reply> propose(Command command, boolean votes, Duration timeout) {
        return send(
                groups -> Spaces.groupOf(command.space(), groups),
                new Request.Propose(Entry.Origin.NONE, command, votes),
                timeout);
    }

    @Override
    public CompletableFuture<Reply> read(Query query, Reads reads, Duration timeout) {
        return send(groups -> Spaces.groupOf(query.space(), groups), new Request.Read(query, reads), timeout);
    }

    /// Sends a request. The reply is never a [Reply.Retry]. Cancelling it ends the repetitions.
    ///
    /// @param group chooses the group, given their number
    @Override
    public CompletableFuture<Reply> send(IntUnaryOperator group, Request.Action action, Duration timeout) {
        if (inMemory != null && !closed) {
            return inMemory.apply(action);
        }
        PendingRequest pending = new PendingRequest(group, action, timeout);
        pendingRequests.add(pending);
        var unusedStage = pending.reply.whenComplete((_, _) -> pending.end());
        pending.tick(System.nanoTime());
        return pending.reply;
    }

    /// Completes when the proposals that are now under way have ended. The group then refuses them if they arrive after
    /// a proposal that is sent from there on, because that one tells it that nobody waits for them.
    @Override
    public CompletableFuture<?> afterEarlierProposals() {
        return Exchange.all(pendingRequests.stream()
                .filter(pending -> pending.proposes)
                .map(pending -> pending.ended)
                .toList());
    }

    /// The number of groups. It is known once a request was answered.
    @Override
    public int groups() {
        return Math.max(1, directory.groups());
    }

    @Override
    public boolean renewsTogether() {
        return true;
    }

    public void tick(long now) {
        pendingRequests.forEach(pending -> pending.tick(now));
    }

    public void close() {
        closed = true;
        tick(System.nanoTime());
    }

    private void refresh() {
        directory.refresh(() -> pendingRequests.forEach(PendingRequest::startIfUnsent));
    }

    /// One request with all its attempts.
    private final class PendingRequest {
        final CompletableFuture<Reply> reply = new CompletableFuture<>();
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        final boolean proposes;
        private final IntUnaryOperator group;
        private final Duration timeout;
        private final long begun = System.nanoTime();
        private final Map<NodeId, String> troubles = new TreeMap<>();
        private final Map<NodeId, OpenRequest> sent = new TreeMap<>();
        private Request.Action action;
        private @Nullable GroupSession session;
        private int attempts;
        private int guesses;
        private long nextAt = begun;

        PendingRequest(IntUnaryOperator group, Request.Action action, Duration timeout) {
            this.group = group;
            this.action = action;
            this.proposes = action instanceof Request.Propose;
            this.timeout = timeout;
        }

        void tick(long now) {
            if (closed) {
                fail(Kind.CLOSED, "the runtime of node " + exchange.self() + " is closed");
            } else if (now - begun >= timeout.toNanos()) {
                fail(Kind.UNAVAILABLE, explain());
            } else if (isDue(now)) {
                attempt(null);
            }
        }

        private synchronized boolean isDue(long now) {
            boolean due = now - nextAt >= 0;
            if (due) {
                nextAt = now + PAUSE_NANOS;
            }
            return due;
        }

        void startIfUnsent() {
            synchronized (this) {
                if (attempts > 0) {
                    return;
                }
            }
            attempt(null);
        }

        private void attempt(@Nullable NodeId hint) {
            @Nullable Attempt attempt = prepare(hint);
            if (attempt == null || attempt.number() > 1) {
                refresh();
            }
            if (attempt != null && needsNewerRelease(attempt.to())) {
                // The node would drop the request. If it is only a guess, it may be a former member, and an earlier
                // attempt may have had an effect.
                boolean isFinal = !proposes || attempt.number() == 1 || hint != null;
                answered(
                        attempt,
                        hint != null,
                        isFinal
                                ? Reply.notUpgraded(List.of(attempt.to()))
                                : Reply.failed("node " + attempt.to() + " runs an older release"));
            } else if (attempt != null) {
                OpenRequest open = exchange.open(attempt.to(), attempt.request(), ATTEMPT_TIMEOUT);
                synchronized (this) {
                    sent.put(attempt.to(), open);
                }
                var unusedStage = open.reply().thenAccept(answer -> answered(attempt, hint != null, answer));
            }
        }

        private synchronized boolean needsNewerRelease(NodeId node) {
            return action.format() > 1
                    && action.format() > exchange.formatOf(node).orElse(Integer.MAX_VALUE);
        }

        private record Attempt(int number, GroupSession session, NodeId to, Request request) {}

        private synchronized @Nullable Attempt prepare(@Nullable NodeId hint) {
            @Nullable GroupSession known = reply.isDone() ? null : session();
            if (known == null) {
                return null;
            }
            @Nullable NodeId leader = known.leader;
            @Nullable NodeId to = hint != null ? hint : attempts == 0 && leader != null ? leader : guess(known.group);
            if (to == null) {
                return null;
            }
            boolean waits = action instanceof Request.Compare
                    || action instanceof Request.MoveLeader
                    || action instanceof Request.Reload
                    || (action instanceof Request.Read read && read.query().waits());
            nextAt = System.nanoTime() + (waits ? WAITING_RESEND_NANOS : RESEND_NANOS);
            return isUnderWayAt(to)
                    ? null
                    : new Attempt(++attempts, known, to, new Request.ToGroup(known.group, action));
        }

        private boolean isUnderWayAt(NodeId node) {
            @Nullable OpenRequest open = sent.get(node);
            return open != null && open.isUnderWay();
        }

        private @Nullable GroupSession session() {
            int groups = session == null ? directory.groups() : 0;
            if (groups > 0) {
                session = sessions.computeIfAbsent(group.applyAsInt(groups), GroupSession::new);
                if (action instanceof Request.Propose(var _, Command command, boolean votes)) {
                    // The command is numbered only once, so the group takes all its attempts for one.
                    action = new Request.Propose(session.begin(), command, votes);
                }
            }
            return session;
        }

        /// Takes the nodes that have a replica in turn, and first those that do not have the request.
        private @Nullable NodeId guess(int number) {
            List<NodeId> hosts = directory.hosts(number);
            for (int skipped = 1;
                    skipped < hosts.size() && isUnderWayAt(hosts.get(guesses % hosts.size()));
                    skipped++) {
                guesses++;
            }
            return hosts.isEmpty() ? null : hosts.get(guesses++ % hosts.size());
        }

        private void answered(Attempt attempt, boolean hinted, Reply answer) {
            if (answer instanceof Reply.Decided
                    || answer instanceof Reply.Compared
                    || answer instanceof Reply.Renewed) {
                attempt.session().leader = attempt.to();
                reply.complete(answer);
                return;
            }
            Reply.Retry retry = answer instanceof Reply.Retry it
                    ? it
                    : new Reply.Retry(Optional.empty(), "node " + attempt.to() + " keeps no state");
            synchronized (this) {
                troubles.put(attempt.to(), retry.why());
                if (attempt.number() != attempts) {
                    return;
                }
                nextAt = System.nanoTime()
                        + (!hinted && retry.leader().isEmpty() && hasAskedAllOfAMinority(attempt)
                                ? RESEND_NANOS
                                : PAUSE_NANOS * Math.min(guesses, PAUSE_FACTOR_MAX));
            }
            // Only one hint in a row is followed, because two members may point at each other. After a pause of
            // this process, the deadline may have passed.
            if (!hinted && System.nanoTime() - begun < timeout.toNanos()) {
                retry.leader().ifPresent(this::attempt);
            }
        }

        /// Quick attempts are for an election, which a minority cannot hold.
        private boolean hasAskedAllOfAMinority(Attempt attempt) {
            int number = attempt.session().group;
            int hosts = directory.hosts(number).size();
            return attempt.number() > hosts && 2 * hosts <= directory.founders(number);
        }

        private synchronized String explain() {
            String within = " within " + timeout.toMillis() + " ms: ";
            int received = sent.values().stream()
                    .mapToInt(OpenRequest::receivedBytes)
                    .max()
                    .orElse(0);
            if (received > 0) {
                return "a long answer has not arrived" + within + received / 1000
                        + " kB of it have. Read less at once, or allow more time with Coordination.within";
            } else if (session != null && attempts > 0) {
                sent.keySet().forEach(node -> troubles.putIfAbsent(node, "node " + node + " does not answer"));
                String reasons = String.join("; ", troubles.values());
                return "no leader of group " + session.group + " answered" + within + reasons
                        + (reasons.contains("HYP-") // which comes with its own remedy
                                ? ""
                                : ". A majority of its members, or their etcd or Redis, must run; see 'hypha coordination status'")
                        + (action instanceof Request.Propose ? ". The change may still take effect" : "");
            }
            return "coordination was not available" + within
                    + directory.servers().values().stream()
                            .map(Reply.Located::waiting)
                            .filter(text -> !text.isEmpty())
                            .findFirst()
                            .orElse(
                                    "no connected node keeps its state; start the nodes that do, or set coordination.algorithm on the workers");
        }

        private void fail(Kind kind, String why) {
            reply.complete(Reply.of(new Result.Refused(kind, why)));
        }

        void end() {
            synchronized (this) {
                if (session != null && action instanceof Request.Propose propose) {
                    session.end(propose.origin());
                }
            }
            pendingRequests.remove(this);
            ended.complete(true);
        }
    }
}
