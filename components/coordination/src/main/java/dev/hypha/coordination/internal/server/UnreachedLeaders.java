package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.log.LogFormat.Challenge;
import dev.hypha.coordination.internal.log.LogGroup;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;

/// Deals with a leader that reaches the store, but not this member. The member reports that, and asks for the
/// leadership through the store. The side with fewer members yields; of two equal ones, the side without group 0. A
/// process without a network counts as no member, because nobody can ever join it. Used by one thread.
final class UnreachedLeaders {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final String NOTE = "challenge";

    /// The time for a new member to connect.
    private static final Duration CONNECTING = Duration.ofSeconds(2);

    /// An older challenge may be of a member that has ended.
    private static final Duration FRESH = Duration.ofSeconds(5);

    private final SharedStore store;
    private final LogGroup.Settings own;
    private final boolean lacksNetwork;
    private final Map<Integer, LogGroup<Entry, Result>> logs;
    private final Map<String, Long> missedSince = new HashMap<>();

    /// @param logs a view of all groups
    UnreachedLeaders(
            SharedStore store,
            LogGroup.Settings own,
            boolean lacksNetwork,
            Map<Integer, LogGroup<Entry, Result>> logs) {
        this.store = store;
        this.own = own;
        this.lacksNetwork = lacksNetwork;
        this.logs = logs;
    }

    void look() {
        List<String> side = own.members().get();
        boolean reachesFirst = Optional.ofNullable(logs.get(0))
                .flatMap(LogGroup::leader)
                .filter(side::contains)
                .isPresent();
        List<String> unreached = unreached(side);
        logs.values()
                .forEach(log -> log.leaderTrouble(log.leader()
                        .filter(leader -> lacksNetwork ? !side.contains(leader) : unreached.contains(leader))
                        .map(this::trouble)
                        .orElse("")));
        boolean challenges = !unreached.isEmpty() && (!lacksNetwork || reachesFirst);
        try {
            Optional<Challenge> last = challenges || leadsAny() ? freshChallenge() : Optional.empty();
            last.filter(_ -> leadsAny()).ifPresent(it -> answer(it, side, reachesFirst));
            // There is one note, and that of a stronger side must stay until its leader has read it.
            if (challenges
                    && last.filter(it -> isStronger(it, side, reachesFirst)).isEmpty()) {
                String leader = unreached.get(ThreadLocalRandom.current().nextInt(unreached.size()));
                store.putNote(NOTE, new Challenge(own.member(), leader, sizeOf(side), reachesFirst).bytes());
            }
        } catch (IOException e) {
            LOG.debug("the store has no answer about leaders", e); // the log's thread reports that
        }
    }

    private boolean leadsAny() {
        return logs.values().stream().anyMatch(log -> log.leading().isPresent());
    }

    private Optional<Challenge> freshChallenge() throws IOException {
        Optional<SharedStore.Note> note = store.note(NOTE).filter(it -> it.age().compareTo(FRESH) < 0);
        return note.isEmpty()
                ? Optional.empty()
                : Optional.of(Challenge.of(note.get().content()));
    }

    private int sizeOf(List<String> side) {
        return lacksNetwork ? 0 : side.size();
    }

    private boolean isStronger(Challenge other, List<String> side, boolean reachesFirst) {
        return !side.contains(other.member())
                && (other.side() > sizeOf(side)
                        || (other.side() == sizeOf(side) && other.reachesFirst() && !reachesFirst));
    }

    /// The leaders that have renewed their terms since this member first missed them.
    private List<String> unreached(List<String> side) {
        long now = System.nanoTime();
        List<String> missed = logs.values().stream()
                .flatMap(log -> log.leader().stream())
                .filter(leader -> !side.contains(leader))
                .distinct()
                .toList();
        missedSince.keySet().retainAll(missed);
        long patience = own.leaseTime().plus(CONNECTING).toNanos();
        return missed.stream()
                .filter(leader -> now - missedSince.computeIfAbsent(leader, _ -> now) > patience)
                .toList();
    }

    private String trouble(String leader) {
        return lacksNetwork
                ? "HYP-COORD-016 another process uses this store, and without a network this one cannot reach it; set"
                        + " listen, and peers or discovery, on all of them"
                : "HYP-COORD-016 node " + EngineContext.nodeOf(leader) + " leads by the store, but cannot be reached;"
                        + " check the network, and that peers or discovery let these nodes find each other";
    }

    private void answer(Challenge challenge, List<String> side, boolean reachesFirst) {
        if (challenge.leader().equals(own.member()) && isStronger(challenge, side, reachesFirst)) {
            LOG.warn(
                    "HYP-COORD-016 node {} hands coordination to node {}, which it cannot reach: that one reaches {} members, and this one {}",
                    EngineContext.nodeOf(own.member()),
                    EngineContext.nodeOf(challenge.member()),
                    challenge.side(),
                    sizeOf(side));
            for (LogGroup<Entry, Result> log : logs.values()) {
                if (log.leading().isPresent()) {
                    var _ = log.handOver(challenge.member());
                }
            }
        }
    }
}
