package dev.hypha.blobs.internal.transfer;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Toleration;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.StableHash;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Calls a library's functions on workers, with the rights of this node. Thread safe.
public final class Workers {
    /// For a call that moves no bytes.
    public static final Duration QUESTION = Duration.ofSeconds(10);

    /// After this time, pings have turned any silence into an absent worker.
    private static final Duration UNNOTICED_MAX = Duration.ofSeconds(30);

    private final NodeBridge node;

    public Workers(NodeBridge node) {
        this.node = node;
    }

    public NodeId self() {
        return node.runtime().self().id();
    }

    /// The workers that take calls, perhaps including this node.
    public List<NodeId> active() {
        return in(NodeInfo.State.ACTIVE);
    }

    /// Whether a worker may be out of reach only for a moment.
    public boolean isAnyConnecting() {
        return !in(NodeInfo.State.CONNECTING).isEmpty();
    }

    /// Whether the connection to a silent worker waits for its grace.
    public boolean isAnyAbsent() {
        Set<NodeId> present = node.peers().keySet();
        return node.peersWithAbsent().values().stream()
                .anyMatch(peer -> peer.hello().runsCalls()
                        && !present.contains(peer.hello().node()));
    }

    /// Whether that is so for one worker.
    public boolean isAbsent(NodeId worker) {
        return node.peersWithAbsent().containsKey(worker) && !node.peers().containsKey(worker);
    }

    /// Whether attempts that have failed for so long may have met a break that the node has yet to notice.
    public boolean maySoonBeAbsent(Duration failing) {
        return node.hasGrace() && failing.compareTo(QUESTION) >= 0 && failing.compareTo(UNNOTICED_MAX) < 0;
    }

    /// How long to wait for a worker while there is none. In a partial mesh, such as that of `hypha run`, all may be
    /// replaced at once, and that is as long as calls wait. Otherwise zero.
    public Duration replacementWait() {
        return node.isPartialMesh() ? node.placementTimeout() : Duration.ZERO;
    }

    /// Whether some of these workers have ended or drain, and others are to be waited for.
    public boolean areBeingReplaced(List<NodeId> some) {
        return replacementWait().isPositive() && !active().containsAll(some);
    }

    /// Whether a worker drains. It cannot be asked, but it still sends what it has.
    public boolean isAnotherDraining() {
        return in(NodeInfo.State.DRAINING).stream().anyMatch(each -> !each.equals(self()));
    }

    /// Whether a worker has connected to this node, which cannot call it yet.
    public boolean isAnyJoining() {
        Set<NodeId> known = new HashSet<>(active());
        known.addAll(in(NodeInfo.State.DRAINING));
        return node.peers().values().stream()
                .anyMatch(peer ->
                        peer.hello().runsCalls() && !known.contains(peer.hello().node()));
    }

    /// Whether a client is connected. Workers that have no addresses of each other meet through it.
    public boolean hasClient() {
        return node.peers().values().stream().anyMatch(peer -> !peer.hello().runsCalls());
    }

    private List<NodeId> in(NodeInfo.State state) {
        return node.runtime().nodes().stream()
                .filter(each -> each.runsCalls() && each.state() == state)
                .map(NodeInfo::id)
                .toList();
    }

    /// The active workers in an order of the value's own, so that all nodes look for it where it was put.
    public List<NodeId> activeFor(String id) {
        return active().stream()
                .sorted(Comparator.comparingLong(each -> StableHash.of(each.name() + id)))
                .toList();
    }

    public List<NodeId> othersFor(String id) {
        NodeId self = self();
        return activeFor(id).stream().filter(each -> !each.equals(self)).toList();
    }

    /// Starts one attempt, which fails at once if the worker is gone.
    public <R> JoinHandle<R> ask(NodeId worker, Call<R> call) {
        return node.spawnOwn(call.retrying(RetryPolicy.NEVER)
                .on(Placement.onNode(worker).tolerating(Toleration.everything()).orReject()));
    }

    /// Asks all active workers at once.
    public <R> Map<NodeId, Outcome<R>> askAll(Call<R> call) throws InterruptedException {
        Map<NodeId, JoinHandle<R>> asked = new HashMap<>();
        active().forEach(worker -> asked.put(worker, ask(worker, call.within(QUESTION))));
        Map<NodeId, Outcome<R>> answers = new HashMap<>();
        for (var each : asked.entrySet()) {
            answers.put(each.getKey(), each.getValue().outcome());
        }
        return answers;
    }
}
