package dev.hypha.cluster;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterNode;
import dev.hypha.ClusterView;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.Node;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.discovery.Discovery;
import dev.hypha.discovery.DiscoveryProblem;
import dev.hypha.membership.Member;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.membership.Standing;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Makes a [Node] take part in a cluster: it acts on the results of discovery and the events of the membership. It
/// decides which nodes this one connects to, which it gives up, and whether this node is fenced.
final class ClusterControl implements ClusterMembership.Watcher, Discovery.Listener, AutoCloseable {
    private static final Logger LOG = NodeLog.of(ClusterControl.class);

    private static final long LOOK_NANOS = 5_000_000;

    private final Node node;
    private final Member self;
    private final Runnable superseded;
    private final Neighbours neighbours;
    private final ClusterMembership membership;
    private final QuorumGuard quorum;
    private final ClusterEvents events;
    private final LoadReport load = new LoadReport();
    private NodeFacts facts;
    private volatile boolean draining;
    private @Nullable Discovery discovery;
    private volatile boolean isStar;
    private volatile Optional<OnDemandConnections> onDemand = Optional.empty();

    /// @param superseded runs when another process has taken the node's name; must not wait
    ClusterControl(
            Node node,
            Member self,
            Set<Endpoint> peers,
            MembershipOptions times,
            QuorumGuard quorum,
            Runnable superseded) {
        this.superseded = superseded;
        this.node = node;
        this.self = self;
        this.facts = self.facts();
        this.neighbours = new Neighbours(node.peers(), peers);
        this.membership = new ClusterMembership(self, times, node.gossip(), this);
        this.quorum = quorum;
        this.events = new ClusterEvents(node.id().name());
    }

    /// @param isStar whether workers dial each other only on demand
    void start(Discovery found, boolean isStar) {
        discovery = found;
        this.isStar = isStar;
        NodeBridge bridge = NodeBridge.of(node);
        if (isStar && self.facts().runsCalls()) {
            OnDemandConnections connections = new OnDemandConnections(neighbours, node.peers(), bridge::hasOpenCalls);
            onDemand = Optional.of(connections);
            bridge.peerGate(Optional.of(connections));
            membership.probeOnlyConnectedWorkers();
        } else if (bridge.isPartialMesh()) {
            membership.probeOnlyMetNodes();
        }
        membership.start();
        neighbours.start();
        found.start(new Discovery.Self(node.cluster(), self.id(), self.endpoints()), this);
    }

    ClusterView view() {
        return membership.view();
    }

    /// Whether this node knows the workers better than they know each other.
    boolean isCentreOfStar() {
        return isStar && !self.facts().runsCalls();
    }

    /// Waits until the node has joined and is connected to the workers that it knows. It is not a failure if some
    /// of them cannot be reached in time, because they may be dying.
    void awaitMet(Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!hasMet()
                && System.nanoTime() - end < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private boolean hasMet() {
        ClusterView view = view();
        if (view.node(self.id()).map(ClusterNode::state).orElse(null) == ClusterNode.State.JOINING) {
            return false;
        }
        Set<NodeId> usable = new HashSet<>();
        node.nodes().forEach(each -> {
            if (each.state() != NodeInfo.State.CONNECTING) {
                usable.add(each.id());
            }
        });
        return view.present().stream()
                .filter(each -> each.facts().runsCalls() && each.state() != ClusterNode.State.SUSPECT)
                .allMatch(each -> usable.contains(each.id()));
    }

    Runnable watch(ClusterListener listener) {
        return events.add(listener);
    }

    /// Publishes changed labels and taints of this node to all nodes, including those that are not connected to it.
    synchronized void facts(UnaryOperator<NodeFacts> change) {
        facts = quorum.marked(change.apply(facts));
        membership.factsChanged(facts);
    }

    // ---- discovery

    @Override
    public void found(Set<Discovery.Candidate> all) {
        Set<Endpoint> endpoints = new HashSet<>();
        all.forEach(candidate -> endpoints.add(Endpoint.parse(candidate.endpoint())));
        ErrorGuard.untilMemory(() -> neighbours.found(endpoints));
    }

    @Override
    public void failed(DiscoveryProblem problem) {
        LOG.warn("node {}: {}", node.id(), problem);
    }

    boolean declareGone(NodeId other) {
        LOG.info("node {}: an operator declares {} gone", node.id(), other);
        node.peers().gone(other, "it is known to be gone");
        return membership.declareGone(other);
    }

    // ---- membership

    /// The membership reports each change once, so no step may be lost when a function has filled the heap.
    @Override
    public void changed(ClusterView view, List<ClusterEvent> happened) {
        happened.forEach(each -> ErrorGuard.untilMemory(() -> act(each)));
        happened.forEach(each -> ErrorGuard.untilMemory(() -> tell(each)));
        ErrorGuard.untilMemory(() -> neighbours.members(endpoints(view)));
        ErrorGuard.untilMemory(() -> quorum.weigh(view, this::standing));
        ErrorGuard.untilMemory(() -> events.tell(view, happened));
    }

    /// Notifies the listeners.
    private void tell(ClusterEvent event) {
        node.tell(here -> new RuntimeEvent.ClusterChanged(here, event));
        if (event instanceof ClusterEvent.StateChanged(var _, var changed, var former)
                && (former == ClusterNode.State.SUSPECT || former == ClusterNode.State.DEAD)
                && changed.state().isPresent()) {
            node.tell(here -> new RuntimeEvent.SuspicionRefuted(here, changed.id()));
        }
    }

    @Override
    public void probed(NodeId target, boolean answered, long millis) {
        node.tell(here -> new RuntimeEvent.ProbeEnded(here, target, answered, TimeUnit.MILLISECONDS.toNanos(millis)));
    }

    @Override
    public void periodically() {
        onDemand.ifPresent(OnDemandConnections::closeIfIdle);
        load.news(node.loadPerMille()).ifPresent(changed -> facts(known -> known.withLoadPerMille(changed)));
    }

    private void standing(Standing fencedOrNot) {
        if (!draining) {
            membership.standing(fencedOrNot);
        }
    }

    private void act(ClusterEvent event) {
        switch (event) {
            case ClusterEvent.StateChanged(var _, var changed, var former) -> act(changed, former);
            case ClusterEvent.Restarted(var _, var started, var former) -> {
                LOG.info("node {}: {} has restarted", node.id(), started.id());
                node.peers().restarted(started.id(), former.incarnation());
            }
            case ClusterEvent.DuplicateId duplicate -> act(duplicate);
            case ClusterEvent.Joined joined ->
                LOG.info("node {}: {} has joined", node.id(), joined.node().id());
            case ClusterEvent.FactsChanged _, ClusterEvent.Forgotten _ -> {}
        }
    }

    private void act(ClusterEvent.DuplicateId duplicate) {
        LOG.error(
                "HYP-RUN-004 two nodes are named {}: the one started at {} keeps the name, the one started at {}"
                        + " must be stopped and given another name",
                duplicate.id(),
                Instant.ofEpochMilli(duplicate.kept()),
                Instant.ofEpochMilli(duplicate.refused()));
        if (duplicate.id().equals(self.id()) && duplicate.refused() == self.incarnation()) {
            superseded.run(); // the other nodes ignore this one from now on, so it must stop
        }
    }

    private void act(ClusterNode changed, ClusterNode.State former) {
        if (changed.id().equals(node.id())) {
            return;
        }
        LOG.info("node {}: {} has changed from {} to {}", node.id(), changed.id(), former, changed.state());
        switch (changed.state()) {
            case DEAD -> node.peers().dead(changed.id(), "it did not answer in time");
            case SUSPECT -> node.peers().suspect(changed.id());
            case JOINING, ACTIVE, DRAINING, FENCED -> node.peers().alive(changed.id());
            case LEFT -> {} // the node closes its connections itself after it has sent the last outcomes
        }
    }

    /// This node continues to dial dead nodes, with long pauses, so that the parts of a divided cluster find each
    /// other again.
    private Map<NodeId, List<Endpoint>> endpoints(ClusterView view) {
        Map<NodeId, List<Endpoint>> endpoints = new HashMap<>();
        for (ClusterNode each : view.nodes()) {
            if (each.state() != ClusterNode.State.LEFT
                    && each.facts().runsCalls()
                    && !each.id().equals(node.id())) {
                endpoints.put(
                        each.id(),
                        each.endpoints().stream().map(Endpoint::parse).toList());
            }
        }
        return endpoints;
    }

    // ---- the end

    /// Publishes to the other nodes that this one refuses new calls from now on.
    void draining() {
        draining = true;
        membership.standing(Standing.DRAINING);
    }

    /// Notifies the other nodes that this one leaves, while the connections are still open.
    void leave() {
        closeDiscovery();
        membership.leave();
        events.close();
    }

    /// Ends without notifying the other nodes.
    @Override
    public void close() {
        membership.close();
        closeDiscovery();
        events.close();
    }

    private void closeDiscovery() {
        if (discovery != null) {
            discovery.close();
        }
    }
}
