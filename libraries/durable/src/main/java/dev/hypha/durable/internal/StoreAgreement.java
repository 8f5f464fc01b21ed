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
    private @Nullable String own;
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
        own = store;
        node.peers().forEach((id, peer) -> {
            if (concerns(peer)) {
                tell(id);
            }
        });
        judge();
    }

    synchronized void connectionsChanged(NodeId id) {
        @Nullable PeerInfo peer = node.peers().get(id);
        @Nullable Told known = others.get(id);
        if (known != null && (peer == null || peer.hello().incarnation() != known.incarnation())) {
            others.remove(id);
            judge();
        }
        if (peer != null && concerns(peer)) {
            tell(id);
        }
    }

    synchronized void received(PeerInfo from, long since, String store) {
        NodeId id = from.hello().node();
        Told told = new Told(id, from.hello().incarnation(), from.hello().runsCalls(), since, store);
        if (!told.equals(others.put(id, told))) {
            tell(id);
            judge();
        }
    }

    /// A worker tells clients too, so that they know before their first submission.
    private boolean concerns(PeerInfo peer) {
        return self.runsCalls() || peer.hello().runsCalls();
    }

    private void tell(NodeId id) {
        if (own != null) {
            boolean unusedSent = node.send(DurableLibrary.SECTION, id, Messages.of(Messages.STORE, began, own));
        }
    }

    private void judge() {
        if (own == null) {
            return;
        }
        Told mine = new Told(self.id(), 0, self.runsCalls(), began, own);
        Optional<String> now = Stream.concat(others.values().stream(), Stream.of(mine))
                .filter(Told::isWorker)
                .min(Comparator.comparingLong(Told::began).thenComparing(Told::node))
                .filter(first -> !first.store().equals(mine.store()))
                .map(first -> "node " + self.id() + " has another store of durable calls than node " + first.node()
                        + ", which began earlier, and so neither stores nor runs any");
        if (now.isPresent() && refusal.isEmpty()) {
            LOG.error("{}", Errors.otherStore(now.get()).getMessage());
        }
        refusal = now;
    }
}
