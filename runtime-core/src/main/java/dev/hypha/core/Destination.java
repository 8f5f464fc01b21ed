package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.placement.Placer;
import dev.hypha.placement.internal.Candidate;
import dev.hypha.spi.NeedResources;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node that can receive calls, with the connection to it.
final class Destination implements Candidate {
    /// Puts a node behind a slow link after all others.
    private static final long LAGGING_LOAD = 1 << 24;

    /// Null for this node.
    final @Nullable CallerLink link;

    final Abilities abilities;
    final UnitOffers units;
    /// Created once, so that choosing this node allocates nothing.
    final Choice choice;

    private final NodeInfo info;
    private final boolean suspect;
    private final boolean stuck;
    private final int processors;
    private final Executions here;
    private final @Nullable NodeInfo awaited;

    /// @param awaited the node as it will be if its connection resumes; null unless it is absent
    Destination(
            NodeInfo info,
            @Nullable CallerLink link,
            boolean suspect,
            Abilities abilities,
            UnitOffers units,
            Executions here,
            @Nullable NodeInfo awaited) {
        this.awaited = awaited;
        this.units = units;
        this.info = info;
        this.link = link;
        this.suspect = suspect;
        this.stuck = link == null
                ? info.local() && here.processors().isStuck()
                : link.callee().isStuck();
        this.processors = (int) Math.min(info.resource(NeedResources.PROCESSORS), Short.MAX_VALUE);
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

    /// Whether membership suspects that the node is dead.
    boolean isSuspect() {
        return suspect;
    }

    @Override
    public boolean isLastResort() {
        return suspect || stuck;
    }

    @Override
    public int processors() {
        return processors;
    }

    /// Whether a call could come here if the connection resumed. Libraries find other nodes themselves.
    boolean isAwaitedFor(Call<?> call) {
        return awaited != null
                && !FunctionNames.isInternal(call.function().name())
                && (call.unit().isPresent() || canRun(call.function().id()))
                && Placer.admits(awaited, call.placement().rules());
    }

    /// Whether the network would hold a call up on its way here.
    boolean isHardToReach() {
        return link != null && (link.lags() || link.interruption().isInterrupted());
    }

    /// Whether a call that waits elsewhere may come here.
    boolean welcomes(Call<?> call) {
        return isUsable()
                && !isLastResort()
                && Placer.admits(info, call.placement().rules())
                && call.unit()
                        .map(this::offers)
                        .orElseGet(() -> canRun(call.function().id()));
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
                ? !here.queue().hasRoom(resources)
                : link.callee().rooms().isFull(resources);
    }

    @Override
    public long load() {
        return link == null ? here.queue().load() : link.outgoing().outstanding() + (link.lags() ? LAGGING_LOAD : 0);
    }
}
