package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The other nodes to which this one keeps connections, and what membership has reported about them. The
/// [Destinations] contain those that can receive calls.
public final class Peers {
    private final NodeBase node;
    private final Executions executions;
    private final Map<Endpoint, Peer> peers = new ConcurrentHashMap<>();
    /// Removed nodes that may still have unfinished calls.
    private final Set<Peer> retired = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Verdict> verdicts = new ConcurrentHashMap<>();
    private final Routing routing;

    Peers(NodeBase node, Executions executions) {
        this.node = node;
        this.executions = executions;
        this.routing = Routing.of(node, this::current, this::linkList);
    }

    /// Sets how long connections wait for a new socket after a break. Called before the node listens or connects.
    ///
    /// @param grace zero, the default, if they end with their sockets
    public void reconnectGrace(Duration grace) {
        node.reconnectGrace(grace);
    }

    /// Connects to a node, and connects again whenever the connection is lost, until the node is removed. Adding
    /// it again completes an attempt for which there was no memory.
    ///
    /// @param endpoint where the node accepts connections
    public void add(Endpoint endpoint) {
        Peer peer = peers.computeIfAbsent(endpoint, _ -> new Peer(node, routing, () -> remove(endpoint), endpoint));
        changed();
        peer.start();
    }

    /// Sends no more calls to a node. Calls that it already has can end; then its connection closes.
    ///
    /// @param endpoint the endpoint that was added
    public void remove(Endpoint endpoint) {
        @Nullable Peer peer = peers.remove(endpoint);
        if (peer != null) {
            ErrorGuard.untilMemory(() -> {
                retired.removeIf(each -> each.links().isEmpty());
                retired.add(peer);
                peer.retire();
                changed();
            });
        }
    }

    /// The connections to all nodes, those to removed nodes first.
    Stream<CallerLink> links() {
        return linkList().stream();
    }

    private List<CallerLink> linkList() {
        List<CallerLink> all = new ArrayList<>();
        retired.forEach(each -> all.addAll(each.links()));
        peers.forEach((_, each) -> all.addAll(each.links()));
        return all;
    }

    /// The nodes that have answered at the added endpoints.
    ///
    /// @return the last node that answered, for each endpoint that has one
    public Map<Endpoint, NodeId> known() {
        Map<Endpoint, NodeId> known = new HashMap<>();
        peers.forEach((endpoint, peer) -> peer.metNode().ifPresent(node -> known.put(endpoint, node)));
        return known;
    }

    /// The nodes that are connected at the added endpoints.
    ///
    /// @return the node, for each endpoint that is connected
    public Map<Endpoint, NodeId> connected() {
        Map<Endpoint, NodeId> connected = new HashMap<>();
        peers.forEach((endpoint, peer) -> {
            @Nullable CallerLink link = peer.link();
            if (link != null) {
                connected.put(endpoint, link.peerId());
            }
        });
        return connected;
    }

    /// Waits until all nodes that were added are connected.
    ///
    /// @param timeout how long to wait
    /// @return whether all were connected in time
    /// @throws InterruptedException if interrupted while waiting
    public boolean awaitConnected(Duration timeout) throws InterruptedException {
        return inView(Quiet.await(timeout, () -> peers.values().stream().allMatch(Peer::isConnected)));
    }

    /// Waits until at least one node that was added is connected.
    ///
    /// @param timeout how long to wait
    /// @return whether one was connected in time
    /// @throws InterruptedException if interrupted while waiting
    public boolean awaitAnyConnected(Duration timeout) throws InterruptedException {
        return inView(Quiet.await(timeout, () -> peers.values().stream().anyMatch(Peer::isConnected)));
    }

    /// Waits like [#awaitAnyConnected], but only while an attempt can succeed. It ends early if every node
    /// refuses this one until someone changes a setting, a certificate or a program, for example because of
    /// another cluster, an untrusted certificate, or a port that belongs to another program.
    ///
    /// @param timeout how long to wait
    /// @return whether one was connected in time
    /// @throws InterruptedException if interrupted while waiting
    public boolean awaitAnyConnectedOrAllRefused(Duration timeout) throws InterruptedException {
        boolean over = Quiet.await(timeout, () -> peers.values().stream().anyMatch(Peer::isConnected) || allRefuse());
        return inView(over && peers.values().stream().anyMatch(Peer::isConnected));
    }

    private boolean allRefuse() {
        return !peers.isEmpty() && peers.values().stream().allMatch(Peer::isRefused);
    }

    /// Whether no node is connected, and a node of this cluster refuses this one.
    boolean turnAway() {
        return peers.values().stream().noneMatch(Peer::isConnected)
                && peers.values().stream().anyMatch(Peer::isTurnedAway);
    }

    /// Updates the view. A new connection changes it only a moment later, but a caller that has waited for the
    /// connection must see it now.
    private boolean inView(boolean connected) {
        changed();
        return connected;
    }

    /// Counts the nodes whose first attempt to connect has not ended.
    ///
    /// @return their number
    public long untried() {
        return peers.values().stream().filter(Peer::isUntried).count();
    }

    /// Explains to people why nodes are not connected.
    ///
    /// @return endpoint and last error of each node that is not connected
    public List<String> disconnected() {
        return peers.values().stream()
                .filter(peer -> !peer.isConnected())
                .map(Peer::describe)
                .toList();
    }

    List<NodeInfo> nodes() {
        return nodesWithAmounts().stream().map(NodeAmounts::hiddenIn).toList();
    }

    List<NodeInfo> nodesWithAmounts() {
        return Stream.concat(
                        Stream.of(NodeAmounts.shownIn(node.self(), node.hello())),
                        routing.destinations().all().stream()
                                .map(Destination::info)
                                .filter(info -> !info.local()))
                .sorted(Comparator.comparing(NodeInfo::id))
                .toList();
    }

    /// Updates the destinations after a change of the nodes, and lets the calls that wait for a node try again.
    void changed() {
        routing.destinations().changed();
    }

    /// Creates the destinations from all nodes. A node with several endpoints becomes one destination.
    private List<Destination> current() {
        Map<NodeId, Destination> best = new HashMap<>();
        peers.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey().toString())) // for the same result each time
                .map(each -> destination(each.getValue()))
                .forEach(each -> best.merge(each.info().id(), each, Destination::better));
        List<Destination> all = new ArrayList<>(best.values());
        all.add(new Destination(
                NodeAmounts.shownIn(node.selfAsCandidate(), node.hello()),
                null,
                false,
                node.functions().abilities(),
                node.units().offers(),
                executions,
                null));
        all.sort(Comparator.comparing((Destination each) -> each.info().id()));
        return all;
    }

    private Destination destination(Peer peer) {
        // read once: a destination without a link would be taken for this node
        @Nullable CallerLink link = peer.link();
        @Nullable Verdict verdict = verdict(link);
        @Nullable NodeInfo awaited = link != null && link.interruption().isAbsent() ? peer.info(link) : null;
        if (awaited != null || (verdict != null && verdict.dead)) {
            link = null; // even if it has connected again, until membership reports it as alive
        }
        UnitOffers units = link == null ? UnitOffers.UNKNOWN : link.callee().units();
        return new Destination(
                peer.info(link),
                link,
                verdict != null,
                peer.abilities(awaited == null ? link : peer.link()),
                units,
                executions,
                awaited);
    }

    Routing routing() {
        return routing;
    }

    /// The unfinished calls at other nodes.
    Stream<SpawnedCall<?>> spawned() {
        return links().flatMap(link -> link.outgoing().calls().all().stream()).filter(call -> !call.isDone());
    }

    /// The number of unfinished calls at other nodes.
    int outstanding() {
        return (int) spawned().count();
    }

    // ---- called by membership

    /// Reports that a node is dead or has left. Its connections are closed immediately, even if they hang, and
    /// its calls end as with a lost connection: they are `NotStarted` or `Lost`, and may run on another node. No
    /// calls are sent to the node until [#alive] is called, or a new incarnation of it connects.
    ///
    /// A connection with a [grace][#reconnectGrace] waits for the node instead, with the calls that would be lost.
    ///
    /// @param id the node
    /// @param reason why it counts as dead, for messages
    public void dead(NodeId id, String reason) {
        CloseReason why = declaredDead(id, reason);
        links().filter(link -> link.peerId().equals(id)).forEach(link -> {
            verdicts.put(id, new Verdict(true, link.incarnation())); // the last link is the one in use
            link.interruption().declaredDead(() -> link.giveUp(why));
        });
        routing.health().forget(id);
        routing.undecided().declaredDead(id);
        executions.callersDead(hello -> hello.node().equals(id), session -> session.declaredDead(why));
        changed();
    }

    /// Reports that the process of a node has ended. Its connections close, and wait for no grace.
    ///
    /// @param id the node
    /// @param reason who says so, for messages
    public void gone(NodeId id, String reason) {
        CloseReason why = declaredDead(id, reason);
        links().filter(link -> link.peerId().equals(id)).forEach(link -> link.giveUp(why));
        executions.callersDead(hello -> hello.node().equals(id), session -> session.giveUp(why));
    }

    private static CloseReason declaredDead(NodeId id, String reason) {
        return new CloseReason(CloseReason.Kind.DECLARED_DEAD, id + " was declared dead: " + reason);
    }

    /// Reports that a logical node of this JVM has ended for good, so that no detached call has to wait for proof.
    ///
    /// @param id the node
    public void killed(NodeId id) {
        routing.undecided().killed(id);
        executions.callerKilled(id);
    }

    /// Reports that a node was restarted. Its former process may hang with open connections; these are closed,
    /// with the same consequences as in [#dead].
    ///
    /// @param id the node
    /// @param formerStartedAtMillis when the former process started, as it reported itself; connections of other
    ///     processes stay open
    public void restarted(NodeId id, long formerStartedAtMillis) {
        CloseReason why = new CloseReason(CloseReason.Kind.DECLARED_DEAD, id + " was started again");
        links().filter(link -> link.leadsTo(id, formerStartedAtMillis)).forEach(link -> link.giveUp(why));
        routing.health().forget(id);
        executions.callersDead(hello -> hello.isProcess(id, formerStartedAtMillis), session -> session.giveUp(why));
        alive(id);
        changed();
    }

    /// Reports that a node may be dead. New calls avoid it if another node may run them, but calls that it
    /// already has continue.
    ///
    /// @param id the node
    public void suspect(NodeId id) {
        for (Peer peer : peers.values()) {
            @Nullable CallerLink link = peer.link();
            if (link != null && link.peerId().equals(id)) {
                verdicts.put(id, new Verdict(false, link.incarnation()));
            }
        }
        changed();
    }

    /// Reports that a suspected or dead node is alive. It is used like any other node again.
    ///
    /// @param id the node
    public void alive(NodeId id) {
        if (verdicts.remove(id) != null) {
            changed();
        }
    }

    private @Nullable Verdict verdict(@Nullable CallerLink link) {
        if (link == null) {
            return null;
        }
        @Nullable Verdict said = verdicts.get(link.peerId());
        return said != null && said.incarnation == link.incarnation() ? said : null;
    }

    /// The last report of membership about one incarnation of a node.
    private record Verdict(boolean dead, long incarnation) {}

    void close() {
        peers.values().forEach(Peer::close);
        peers.clear();
        retired.forEach(Peer::close);
        retired.clear();
        changed();
    }
}
