package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Joins the cluster, periodically exchanges the full state with another node, and looks for dead nodes that
/// have returned.
///
/// A join starts after a random time, and is repeated after random and increasing pauses. A node answers only a
/// limited number of requests for its full state in a second. The other requests are repeated.
final class Synchronizer {
    private static final int JOIN_TARGETS = 2;
    private static final int CANDIDATES_MAX = 64;
    private static final long RETRY_MAX_MILLIS = 30_000;
    private static final long RECONNECT_MILLIS = 5_000;
    /// The maximum number of attempts to join nodes that were found later. Discovery, or the return of a dead
    /// node, starts new attempts.
    private static final int ATTEMPTS_MAX = 8;
    private static final int ANSWERS_PER_SECOND = 100;
    /// This many returns between two exchanges of the full state mean that a partition has ended.
    private static final int RETURNS_OF_HEAL = 8;
    private static final long HEAL_MILLIS = 10_000;
    /// In clusters larger than this, full states are exchanged less often.
    private static final double SIZE_OF_INTERVAL = 32;

    private final MembershipOptions options;
    private final MemberTable table;
    private final RandomGenerator random;
    private final PacketSender sender;
    private final Set<NodeId> candidates = new LinkedHashSet<>();
    private long nextSyncMillis = Long.MAX_VALUE;
    private long nextReconnectMillis = Long.MAX_VALUE;
    private long nextJoinMillis = Long.MAX_VALUE;
    private int joinAttempts;
    private long answersSinceMillis;
    private int answers;
    private int returns;
    private BooleanSupplier needsNews = () -> true;

    Synchronizer(MembershipOptions options, MemberTable table, RandomGenerator random, PacketSender sender) {
        this.options = options;
        this.table = table;
        this.random = random;
        this.sender = sender;
    }

    void onlyWhile(BooleanSupplier condition) {
        needsNews = condition;
    }

    void start(long nowMillis) {
        nextSyncMillis = nowMillis + 1 + random.nextLong(options.syncIntervalMillis());
        nextReconnectMillis = nowMillis + 1 + random.nextLong(RECONNECT_MILLIS);
        answersSinceMillis = nowMillis;
    }

    /// The time of the next tick.
    long nextMillis() {
        return Math.min(nextJoinMillis, Math.min(nextSyncMillis, nextReconnectMillis));
    }

    /// Adds nodes through which to join, or that were found after this node had joined.
    void join(List<NodeId> reachable, long nowMillis) {
        for (NodeId id : reachable) {
            if (!id.equals(table.self().id()) && isStranger(id)) {
                add(id, nowMillis);
            }
        }
    }

    /// Handles a new connection to a node that is not known as a member, or to any node while this one joins.
    void reached(NodeId id, long nowMillis) {
        if (!candidates.contains(id)) {
            add(id, nowMillis);
        }
    }

    private boolean isStranger(NodeId id) {
        @Nullable Row row = table.row(id);
        return isJoining() || row == null || !row.status().isPresent();
    }

    private boolean isJoining() {
        return table.self().member().standing() == Standing.JOINING;
    }

    void tick(long nowMillis) {
        if (nowMillis >= nextJoinMillis) {
            tryJoin(nowMillis);
        }
        if (nowMillis >= nextSyncMillis) {
            for (Row partner : needsNews.getAsBoolean() ? table.draw(1, null) : List.<Row>of()) {
                sender.sync(PacketType.SYNC_REQUEST, partner.id(), false);
            }
            nextSyncMillis = nowMillis + jittered(syncIntervalMillis());
            returns = 0;
        }
        if (nowMillis >= nextReconnectMillis) {
            // The probability is proportional to the number of dead nodes, so that a thousand nodes do
            // not call one dead node at the same time.
            if (table.deadSize() > 0 && random.nextInt(table.size()) < table.deadSize()) {
                sender.ping(table.drawDead().id(), 0);
            }
            nextReconnectMillis = nowMillis + jittered(RECONNECT_MILLIS);
        }
    }

    private void tryJoin(long nowMillis) {
        if (!isJoining() && joinAttempts >= ATTEMPTS_MAX) {
            candidates.clear();
        }
        List<NodeId> targets = new ArrayList<>(candidates);
        if (isJoining()) {
            table.draw(JOIN_TARGETS, null).forEach(row -> targets.add(row.id()));
        }
        if (targets.isEmpty()) {
            nextJoinMillis = Long.MAX_VALUE;
            return;
        }
        for (int left = Math.min(JOIN_TARGETS, targets.size()); left > 0; left--) {
            NodeId target = targets.remove(random.nextInt(targets.size()));
            sender.sync(PacketType.SYNC_REQUEST, target, isJoining());
        }
        long pause = Math.min(RETRY_MAX_MILLIS, 1_000L << Math.min(joinAttempts, 5));
        joinAttempts++;
        nextJoinMillis = nowMillis + jittered(pause);
    }

    private long syncIntervalMillis() {
        double factor = Math.ceil(Math.log(table.size() / SIZE_OF_INTERVAL) / Math.log(2)) + 1;
        return options.syncIntervalMillis() * Math.max(1, (long) factor);
    }

    /// Returns a random time between half and one and a half of the given one.
    private long jittered(long millis) {
        return Math.max(1, millis / 2 + random.nextLong(millis + 1));
    }

    /// Counts nodes that returned from the dead. If many return at the same time, this node has probably missed
    /// some news, and the next exchange of the full state may be minutes away. So that exchange is moved forward.
    void countReturns(int count, long nowMillis) {
        boolean counted = returns >= RETURNS_OF_HEAL;
        returns += count;
        if (!counted && returns >= RETURNS_OF_HEAL) {
            nextSyncMillis = Math.min(nextSyncMillis, nowMillis + jittered(HEAL_MILLIS));
        }
    }

    /// Handles the return of a dead node. Both sides may know different facts, so they exchange their state.
    void returned(Row row, long nowMillis) {
        add(row.id(), nowMillis);
    }

    private void add(NodeId id, long nowMillis) {
        if (candidates.size() < CANDIDATES_MAX) {
            candidates.add(id);
        }
        joinAttempts = 0;
        if (nextJoinMillis == Long.MAX_VALUE) {
            nextJoinMillis = nowMillis + random.nextLong(options.joinJitterMillis() + 1);
        }
    }

    /// Answers a full state with this node's own, unless too many nodes asked for it in this second.
    void onRequest(NodeId from, long nowMillis) {
        if (nowMillis - answersSinceMillis >= 1_000) {
            answersSinceMillis = nowMillis;
            answers = 0;
        }
        if (answers < ANSWERS_PER_SECOND) {
            answers++;
            sender.sync(PacketType.SYNC_REPLY, from, false);
        }
    }

    /// Handles the full state of another node.
    ///
    /// @param joined whether this node joined with it. The nodes in it need not be asked any more. The other
    ///     candidates stay, because the answering node may itself have been joining, and may not have known any
    ///     other node. Without them, two halves of a new cluster would never find each other
    void onReply(NodeId from, boolean joined) {
        candidates.remove(from);
        if (joined) {
            candidates.removeIf(candidate -> !isStranger(candidate));
        }
        if (candidates.isEmpty()) {
            nextJoinMillis = Long.MAX_VALUE;
        }
    }
}
