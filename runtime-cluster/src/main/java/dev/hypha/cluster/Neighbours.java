package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.core.Peers;
import dev.hypha.transport.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides which nodes this one keeps connections to: the configured ones, those that discovery finds, and the members
/// of the cluster.
///
/// Each member is dialled at one endpoint only, although a node may be known under several addresses. If a candidate
/// turns out to be a member and is already dialled, its endpoint is kept.
final class Neighbours {
    private final Peers peers;
    private final Set<Endpoint> fixed;
    private Set<Endpoint> found = Set.of();
    private final Map<NodeId, List<Endpoint>> members = new HashMap<>();
    private final Set<Endpoint> dialled = new HashSet<>();
    private boolean dialsAll = true;

    /// @param peers the connections
    /// @param fixed the endpoints that are always dialled
    Neighbours(Peers peers, Set<Endpoint> fixed) {
        this.peers = peers;
        this.fixed = Set.copyOf(fixed);
    }

    /// Dials the configured endpoints.
    synchronized void start() {
        settle();
    }

    /// Sets whether it dials more than the configured endpoints. Connections close only when their calls have
    /// ended.
    synchronized void dialAll(boolean all) {
        dialsAll = all;
        settle();
    }

    /// Sets the candidates that discovery knows now, as a complete list.
    synchronized void found(Set<Endpoint> candidates) {
        found = Set.copyOf(candidates);
        settle();
    }

    /// Sets the members of the cluster that have not left, with their endpoints, the best first.
    synchronized void members(Map<NodeId, List<Endpoint>> present) {
        members.clear();
        members.putAll(present);
        settle();
    }

    /// Updates `dialled` only after each change has succeeded, so that it can run again if there was no memory.
    private void settle() {
        Set<Endpoint> wanted = dialsAll ? allEndpoints() : fixed;
        // Add before removing: a call waits for a node that is connecting, but fails if it finds no endpoint of it.
        for (Endpoint endpoint : wanted) {
            if (!dialled.contains(endpoint)) {
                peers.add(endpoint);
                dialled.add(endpoint);
            }
        }
        for (Endpoint endpoint : Set.copyOf(dialled)) {
            if (!wanted.contains(endpoint)) {
                peers.remove(endpoint);
                dialled.remove(endpoint);
            }
        }
    }

    private Set<Endpoint> allEndpoints() {
        Map<Endpoint, NodeId> connected = peers.connected(); // a known node may have moved to another address
        Set<Endpoint> wanted = new HashSet<>(fixed);
        wanted.addAll(found);
        Map<NodeId, Endpoint> reached = new HashMap<>();
        for (Endpoint endpoint : wanted) {
            NodeId node = connected.get(endpoint);
            if (node != null) {
                reached.putIfAbsent(node, endpoint);
            }
        }
        members.forEach((node, endpoints) -> {
            // keep the current endpoint, because calls may be in progress there
            boolean another = reached.containsKey(node) || endpoints.stream().anyMatch(wanted::contains);
            endpoints.stream()
                    .filter(dialled::contains)
                    .findFirst()
                    .or(() -> another ? Optional.empty() : endpoints.stream().findFirst())
                    .ifPresent(wanted::add);
        });
        return wanted;
    }
}
