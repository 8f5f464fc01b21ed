package dev.hypha.core;

import dev.hypha.NodeInfo;
import dev.hypha.placement.internal.Candidate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node that can receive calls, with the connection to it.
final class Destination implements Candidate {
    /// Null for this node.
    final @Nullable CallerLink link;

    final Abilities abilities;
    final UnitOffers units;
    /// Created once, so that choosing this node allocates nothing.
    final Choice choice;

    private final NodeInfo info;
    private final boolean suspect;
    private final Executions here;

    Destination(
            NodeInfo info,
            @Nullable CallerLink link,
            boolean suspect,
            Abilities abilities,
            UnitOffers units,
            Executions here) {
        this.units = units;
        this.info = info;
        this.link = link;
        this.suspect = suspect;
        this.abilities = abilities;
        this.here = here;
        this.choice = link == null ? Choice.Here.CHOICE : new Choice.There(link);
    }

    /// Returns the better of two destinations for the same node, or the first if they are equally good.
    static Destination better(Destination first, Destination second) {
        return second.directness() > first.directness() ? second : first;
    }

    private int directness() {
        return (link == null ? 0 : 4) + (isUsable() ? 2 : 0) + (suspect ? 0 : 1);
    }

    @Override
    public NodeInfo info() {
        return info;
    }

    @Override
    public boolean isSuspect() {
        return suspect;
    }

    @Override
    public boolean canRun(long function) {
        return abilities.lacking(function) == null;
    }

    @Override
    public boolean offers(String version) {
        return units.has(version);
    }

    @Override
    public boolean canRunAll() {
        return abilities.isComplete();
    }

    @Override
    public boolean isFull(Map<String, Long> resources) {
        return link == null
                ? !here.hasRoom(resources)
                : link.callee().rooms().of(resources).isFull();
    }

    @Override
    public long load() {
        return link == null ? here.gate().running() + (long) here.gate().queued() : link.outstanding();
    }
}
