package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.caller.Rooms;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.FunctionsFrame;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Features;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// What is known about the node at the other end of a [CallerLink]: its labels and taints, the functions that it can
/// run, and whether it has free slots.
final class Callee {
    private static final Logger LOG = NodeLog.of(Callee.class);

    private final NodeBase node;
    private final Runnable whenLearned;
    private final PeerInfo peer;
    private final Rooms rooms;
    private final UnitOffers units;
    private volatile FactsFrame facts;
    private volatile Abilities abilities;
    private volatile boolean stuck;

    Callee(NodeBase node, Runnable whenLearned, PeerInfo peer) {
        this.node = node;
        this.whenLearned = whenLearned;
        this.peer = peer;
        this.rooms = new Rooms(reportsRoom());
        this.units = new UnitOffers((peer.features() & Features.UNITS) == 0);
        Hello hello = peer.hello();
        this.facts = believable(new FactsFrame(hello.labels(), hello.taints()));
        this.abilities = hello.catalogueFingerprint() == node.hello().catalogueFingerprint()
                ? node.functions().abilities().ofTwin()
                : Abilities.UNKNOWN;
    }

    /// The last facts that the node reported, without labels that it may not claim.
    FactsFrame facts() {
        return facts;
    }

    /// What is known about the functions that the node can run.
    Abilities abilities() {
        return abilities;
    }

    /// The versions of units that the node offers.
    UnitOffers units() {
        return units;
    }

    /// What is known about free slots at the node, and so whether calls would have to wait there.
    Rooms rooms() {
        return rooms;
    }

    /// Whether the node reports when it has room again, and gives calls back on request.
    boolean reportsRoom() {
        return (peer.features() & Features.OFFERS) != 0;
    }

    /// Whether abandoned calls hold all processors of the node.
    boolean isStuck() {
        return stuck;
    }

    void reportedStuck(boolean now) {
        stuck = now;
    }

    void reported(FactsFrame said) {
        facts = believable(said);
    }

    synchronized void reported(FunctionsFrame functions) {
        abilities = Abilities.of(functions, node.functions().abilities());
    }

    /// Learns from a refusal that the node cannot run a function. Later calls of the function go to other nodes.
    ///
    /// @return whether the node refused the call because it lacks something for the function
    boolean learns(long function, Failure refusal) {
        Abilities.@Nullable Lack lack = Abilities.Lack.of(refusal);
        if (lack == null) {
            return false;
        }
        synchronized (this) {
            abilities = abilities.without(function, lack);
        }
        whenLearned.run();
        return true;
    }

    private FactsFrame believable(FactsFrame claimed) {
        Map<String, String> labels = node.proof()
                .believable(
                        claimed.labels(),
                        keys -> LOG.warn(
                                "HYP-AUTH-005 node {} says of itself that it has the labels {}, which only its certificate or"
                                        + " the policy can give it; they are ignored. Remove them from its configuration",
                                peer.hello().node(),
                                keys));
        return new FactsFrame(labels, claimed.taints());
    }
}
