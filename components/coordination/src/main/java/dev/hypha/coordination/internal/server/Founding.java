package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Reply.Candidacy;
import dev.hypha.coordination.spi.EngineContext;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decides when nodes with empty folders found a cluster. Not thread safe.
///
/// A node that sees a stored [BootstrapConfig] adopts it. Otherwise the node with the lowest id drafts one, once it
/// sees enough others. Each node agrees to one draft at a time, and the proposer stores it only when all founders
/// agree. So two sets of founders that share a node cannot both succeed.
final class Founding {
    /// A proposer withdraws its draft after this time.
    private static final long DRAFT_NANOS = Duration.ofSeconds(5).toNanos();

    /// A node keeps its agreement this long after the proposer has vanished, which may have stored the draft.
    private static final long AGREEMENT_NANOS = Duration.ofSeconds(30).toNanos();

    /// With `expect: 1`, a node looks for an existing cluster this long. At its start it has no connections yet.
    private static final long SEARCH_NANOS = Duration.ofSeconds(2).toNanos();

    private final String self;
    private final Set<NodeId> named;
    private final int expected;
    private final Function<List<String>, BootstrapConfig> drafter;
    private @Nullable BootstrapConfig draft;
    private long draftAt;
    private @Nullable Long firstStepAt;
    private String waiting = "";

    /// Creates the part of one node.
    ///
    /// @param named the nodes that must take part
    /// @param expected how many nodes must take part; 0 if this node only joins
    /// @param drafter creates a bootstrap config for founders
    Founding(String self, Set<NodeId> named, int expected, Function<List<String>, BootstrapConfig> drafter) {
        this.self = self;
        this.named = named;
        this.expected = expected;
        this.drafter = drafter;
    }

    Optional<BootstrapConfig> draft() {
        return Optional.ofNullable(draft);
    }

    String waiting() {
        return waiting;
    }

    /// Takes the next step.
    ///
    /// @param others the latest answers of the other nodes that keep state
    /// @param complete whether all connected nodes have answered
    /// @return the bootstrap config to store
    Optional<BootstrapConfig> on(Collection<Candidacy> others, boolean complete, long now) {
        Optional<BootstrapConfig> stored =
                others.stream().flatMap(other -> other.bootstrap().stream()).findFirst();
        if (stored.isPresent()) {
            return stored;
        }
        SortedMap<String, Optional<BootstrapConfig>> drafts = new TreeMap<>();
        others.forEach(other -> drafts.put(other.member(), other.draft()));
        drafts.put(self, draft());
        waiting = "node " + EngineContext.nodeOf(self) + " waits for "
                + missing(drafts.keySet()).orElse("the other nodes to agree on the first members");
        if (draft != null && isObsolete(draft, drafts, now)) {
            draft = null;
        }
        if (draft == null && expected > 0 && !isSearching(now)) {
            draftAt = now;
            draft = choose(drafts, complete).orElse(null);
        }
        drafts.put(self, draft());
        return draft().filter(own -> proposer(own).equals(self)
                && own.founders().stream().allMatch(each -> draft().equals(drafts.get(each))));
    }

    private boolean isSearching(long now) {
        if (firstStepAt == null) {
            firstStepAt = now;
        }
        return expected == 1 && named.isEmpty() && now - firstStepAt < SEARCH_NANOS;
    }

    private boolean isObsolete(BootstrapConfig agreed, SortedMap<String, Optional<BootstrapConfig>> drafts, long now) {
        if (proposer(agreed).equals(self)) {
            return now - draftAt > DRAFT_NANOS || !drafts.firstKey().equals(self);
        } else if (drafts.containsKey(proposer(agreed))) {
            draftAt = now;
            return !Optional.of(agreed).equals(drafts.get(proposer(agreed)));
        }
        return now - draftAt > AGREEMENT_NANOS;
    }

    private Optional<BootstrapConfig> choose(SortedMap<String, Optional<BootstrapConfig>> drafts, boolean complete) {
        // A node that has not answered may belong to a cluster that exists already.
        if (!complete || missing(drafts.keySet()).isPresent()) {
            return Optional.empty();
        }
        String lowest = drafts.firstKey();
        return lowest.equals(self)
                ? Optional.of(drafter.apply(List.copyOf(drafts.keySet())))
                : drafts.getOrDefault(lowest, Optional.empty())
                        .filter(it ->
                                proposer(it).equals(lowest) && it.founders().contains(self));
    }

    private Optional<String> missing(Set<String> seen) {
        List<NodeId> present = seen.stream().map(EngineContext::nodeOf).toList();
        List<NodeId> absent =
                named.stream().filter(node -> !present.contains(node)).sorted().toList();
        if (expected == 0) {
            return Optional.of("a member of an existing cluster, because coordination.expect is 0");
        } else if (!absent.isEmpty()) {
            return Optional.of(absent + ", because the first start needs all of coordination.members");
        } else if (seen.size() < expected) {
            return Optional.of((expected - seen.size()) + " more of the " + expected
                    + " nodes of coordination.expect; it sees " + present);
        }
        return Optional.empty();
    }

    private static String proposer(BootstrapConfig bootstrap) {
        return bootstrap.founders().getFirst();
    }
}
