package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/// Finds out which of the connected nodes keep state. A node that keeps none is asked once for each connection.
/// Thread safe.
public final class Directory {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long REFRESH_NANOS = Duration.ofMillis(200).toNanos();

    private final Exchange exchange;
    private final Predicate<PeerInfo> trusted;
    private final Map<NodeId, Reply.Located> servers = new ConcurrentSkipListMap<>();
    private final Set<NodeId> others = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, CompletableFuture<Reply>> asked = new ConcurrentHashMap<>();
    private volatile Optional<BootstrapConfig> bootstrap = Optional.empty();
    private volatile long refreshedAt = System.nanoTime() - REFRESH_NANOS;

    /// Creates a directory that only asks the peers that may keep state.
    public Directory(Exchange exchange, Predicate<PeerInfo> trusted) {
        this.exchange = exchange;
        this.trusted = trusted;
    }

    /// The nodes that are known to keep state, in the order of their names.
    public Map<NodeId, Reply.Located> servers() {
        return Collections.unmodifiableMap(servers);
    }

    /// The number of groups, or 0 if it is not known.
    public int groups() {
        return bootstrap.map(known -> known.groups().size()).orElse(0);
    }

    /// The number of members with which a group was founded, or 0 if it is not known.
    public int founders(int group) {
        return bootstrap
                .filter(known -> group < known.groups().size())
                .map(known -> known.groups().get(group).size())
                .orElse(0);
    }

    /// The nodes that have a replica of a group.
    public List<NodeId> hosts(int group) {
        return servers.entrySet().stream()
                .filter(each -> each.getValue().bootstrap().equals(bootstrap)
                        && each.getValue().hosted().contains(group))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Follows the bootstrap config that most nodes have, so that a stray folder does not attract requests.
    private synchronized void learn(NodeId node, Reply.Located located) {
        servers.put(node, located);
        List<BootstrapConfig> all = servers.values().stream()
                .flatMap(each -> each.bootstrap().stream())
                .toList();
        bootstrap = all.stream().distinct().max(Comparator.comparingInt(each -> Collections.frequency(all, each)));
    }

    /// This node and the connected ones, except those that are known to keep no state.
    public Set<NodeId> candidates() {
        Set<NodeId> candidates = new TreeSet<>(Set.of(exchange.self()));
        exchange.peers().values().stream()
                .filter(trusted)
                .forEach(peer -> candidates.add(peer.hello().node()));
        candidates.removeAll(others);
        return candidates;
    }

    /// Asks the candidates again, unless that was just done.
    ///
    /// @param learned runs after each answer of a node that keeps state
    public void refresh(Runnable learned) {
        long now = System.nanoTime();
        if (now - refreshedAt < REFRESH_NANOS) {
            return;
        }
        refreshedAt = now;
        Set<NodeId> candidates = candidates();
        servers.keySet().retainAll(candidates);
        asked.values().removeIf(CompletableFuture::isDone);
        candidates.removeAll(asked.keySet());
        for (NodeId node : candidates) {
            asked.put(node, ask(node, new Request.Locate()).whenComplete((reply, _) -> {
                if (reply instanceof Reply.Located located) {
                    learn(node, located);
                    learned.run();
                }
            }));
        }
    }

    /// Asks all candidates for their status.
    public Map<NodeId, CompletableFuture<Reply>> survey() {
        Map<NodeId, CompletableFuture<Reply>> replies = new TreeMap<>();
        candidates().forEach(node -> replies.put(node, ask(node, new Request.Status())));
        return replies;
    }

    private CompletableFuture<Reply> ask(NodeId node, Request request) {
        return exchange.ask(node, request, TIMEOUT).whenComplete((reply, _) -> {
            if (reply instanceof Reply.NoServer) {
                others.add(node);
            }
        });
    }

    public void connectionsChanged(NodeId peer) {
        others.remove(peer);
    }
}
