package dev.hypha.durable.internal;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.PeerInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Finds out whether this node has the store of its cluster, which is that of the worker that began first. Without
/// this, two workers with a SQLite file each would silently divide the calls between them. Thread safe.
final class StoreAgreement {
    private static final Logger LOG = NodeLog.of(StoreAgreement.class);

    private final NodeBridge node;
    private final NodeInfo self;
    private final long began = System.currentTimeMillis();
    private final Map<NodeId, Told> others = new HashMap<>();
    private @Nullable Told own;
    private @Nullable Told first;
    private volatile Optional<String> refusal = Optional.empty();

    private record Told(NodeId node, long incarnation, boolean isWorker, long began, String store) {}

    StoreAgreement(NodeBridge node, NodeInfo self) {
        this.node = node;
        this.self = self;
    }

    boolean isRefused() {
        return refusal.isPresent();
    }

    void check() {
        refusal.ifPresent(why -> {
            throw Errors.otherStore(why);
        });
    }

    synchronized void opened(String store) {
        own = new Told(self.id(), 0, self.runsCalls(), began, store);
        judge();
        node.peers().values().forEach(this::tell);
    }

    synchronized void connectionsChanged(NodeId id) {
        @Nullable PeerInfo peer = node.peers().get(id);
        @Nullable Told known = others.get(id);
        if (known != null && (peer == null || peer.hello().incarnation() != known.incarnation())) {
            others.remove(id);
            judge();
        }
        if (peer != null) {
            tell(peer);
        }
    }

    synchronized void received(PeerInfo from, long since, String store) {
        NodeId id = from.hello().node();
        Told told = new Told(id, from.hello().incarnation(), from.hello().runsCalls(), since, store);
        if (!told.equals(others.put(id, told))) {
            judge();
            tell(from);
        }
    }

    /// Workers hear of this node's store. Clients hear of the cluster's, so that they know it before their first
    /// submission, whichever worker they have met.
    private void tell(PeerInfo peer) {
        @Nullable Told told = peer.hello().runsCalls() ? own : self.runsCalls() ? first : null;
        if (told != null) {
            byte[] message = Messages.of(Messages.STORE, told.began(), told.store());
            boolean unusedSent = node.send(DurableLibrary.SECTION, peer.hello().node(), message);
        }
    }

    private void judge() {
        @Nullable Told mine = own;
        if (mine == null) {
            return;
        }
        Told oldest = Stream.concat(others.values().stream(), Stream.of(mine))
                .filter(Told::isWorker)
                .min(Comparator.comparingLong(Told::began).thenComparing(Told::node))
                .orElse(mine);
        boolean changed = first != null && !first.store().equals(oldest.store());
        first = oldest;
        Optional<String> now = oldest.store().equals(mine.store())
                ? Optional.empty()
                : Optional.of("node " + self.id() + " has another store of durable calls than node " + oldest.node()
                        + ", which began earlier, and so neither stores nor runs any");
        if (now.isPresent() && refusal.isEmpty()) {
            LOG.error("{}", Errors.otherStore(now.get()).getMessage());
        }
        refusal = now;
        if (changed) {
            node.peers().values().forEach(this::tell);
        }
    }
}
