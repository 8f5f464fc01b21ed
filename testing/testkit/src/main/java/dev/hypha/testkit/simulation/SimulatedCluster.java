package dev.hypha.testkit.simulation;

import dev.hypha.ClusterEvent;
import dev.hypha.NodeId;
import dev.hypha.membership.Event;
import dev.hypha.membership.MembershipOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Simulates the membership of a cluster in virtual time, with a network and faults that depend on a seed. It uses
/// one thread, and the same seed always gives the same run.
///
/// ```java
/// SimulatedCluster cluster = SimulatedCluster.settled(5, seed);
/// cluster.node(3).crash();
/// cluster.advance(10_000);
/// assertTrue(cluster.agrees());
/// ```
public final class SimulatedCluster {
    private static final long START_MILLIS = 1_000_000;

    private final VirtualTime time = new VirtualTime(START_MILLIS);
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final MembershipOptions options;
    private final Map<NodeId, SimulatedNode> nodes = new LinkedHashMap<>();
    private BiConsumer<SimulatedNode, ClusterEvent> observer = (_, _) -> {};
    /// The epochs of the views that matched [#agreedOn]. This avoids comparing a thousand views of a thousand
    /// nodes each time.
    private final Map<NodeId, Long> agreed = new HashMap<>();
    private Truth agreedOn = new Truth(List.of());
    private @Nullable SimulatedNode lastToDisagree;

    /// Creates a cluster without nodes.
    ///
    /// @param options the options of all nodes
    /// @param seed the seed, with which the run can be repeated
    public SimulatedCluster(MembershipOptions options, long seed) {
        this.options = options;
        random = new SplittableRandom(seed);
        network = new SimulatedNetwork(random.split());
    }

    /// Creates a cluster of nodes that already know each other.
    ///
    /// @param count the number of nodes
    /// @param seed the seed, with which the run can be repeated
    /// @return the cluster, some simulated seconds after its start
    public static SimulatedCluster settled(int count, long seed) {
        SimulatedCluster cluster = new SimulatedCluster(MembershipOptions.DEFAULT, seed);
        cluster.startAll(count);
        if (!cluster.advanceUntil(120_000, cluster::agrees)) {
            throw new AssertionError(
                    "seed " + seed + ": " + count + " nodes did not form a cluster: " + cluster.firstDisagreement());
        }
        return cluster;
    }

    /// Starts nodes at the same moment. The others join through the first one.
    ///
    /// @param count the number of nodes
    public void startAll(int count) {
        for (int i = 0; i < count; i++) {
            start(i, i == 0 ? List.of() : List.of(id(0)));
        }
    }

    /// Starts the process of a node. It replaces an earlier process with that number, which must have ended.
    ///
    /// @param number its number, from which its name is derived
    /// @param seeds the nodes through which it joins
    /// @return the node
    public SimulatedNode start(int number, List<NodeId> seeds) {
        return start(number, seeds, time.nowMillis());
    }

    /// Starts a node whose clock is wrong.
    ///
    /// @param number its number
    /// @param seeds the nodes through which it joins
    /// @param clockMillis the time of its clock
    /// @return the node
    /// @throws IllegalStateException if it is already running
    public SimulatedNode start(int number, List<NodeId> seeds, long clockMillis) {
        NodeId id = id(number);
        @Nullable SimulatedNode former = nodes.get(id);
        if (former != null && former.isRunning()) {
            throw new IllegalStateException("node " + id + " runs already");
        }
        SimulatedNode node = new SimulatedNode(id, this, options, random.nextLong(), clockMillis);
        nodes.put(id, node);
        node.on(new Event.Join(seeds));
        return node;
    }

    /// The name of a node.
    ///
    /// @param number its number
    /// @return the name
    public static NodeId id(int number) {
        return new NodeId("node-" + number);
    }

    /// A node that was started.
    ///
    /// @param number its number
    /// @return its last process
    public SimulatedNode node(int number) {
        return Objects.requireNonNull(nodes.get(id(number)), () -> "node " + number + " was not started");
    }

    /// The last processes of all nodes.
    ///
    /// @return in the order of their first start
    public Collection<SimulatedNode> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    /// The nodes whose process is running and that are members.
    ///
    /// @return in the order of their first start
    public List<SimulatedNode> running() {
        List<SimulatedNode> running = new ArrayList<>();
        for (SimulatedNode node : nodes.values()) {
            if (node.isRunning()) {
                running.add(node);
            }
        }
        return running;
    }

    /// The network, in which faults can be set.
    ///
    /// @return the network
    public SimulatedNetwork network() {
        return network;
    }

    /// The clock.
    ///
    /// @return the clock
    public VirtualTime time() {
        return time;
    }

    /// Sets a callback for each event of each node. It is called after the node's view has been checked against
    /// the event.
    ///
    /// @param callback receives the node that observed the event, and the event
    public void observing(BiConsumer<SimulatedNode, ClusterEvent> callback) {
        observer = callback;
    }

    /// Advances the time.
    ///
    /// @param millis the milliseconds to advance
    public void advance(long millis) {
        time.advance(millis);
    }

    /// Advances the time until a condition holds. The condition is checked ten times in a simulated second.
    ///
    /// @param millisMax the maximum number of milliseconds
    /// @param condition the condition
    /// @return true if the condition holds
    public boolean advanceUntil(long millisMax, BooleanSupplier condition) {
        long end = time.nowMillis() + millisMax;
        while (!condition.getAsBoolean()) {
            if (time.nowMillis() >= end) {
                return false;
            }
            time.advance(100);
        }
        return true;
    }

    /// Whether every running node sees exactly the running nodes as active, each with its current process, and no
    /// others as present.
    ///
    /// @return true if all of them do
    public boolean agrees() {
        return firstDisagreement().isEmpty();
    }

    /// Describes why [#agrees] is false.
    ///
    /// @return a text for people; empty if it is true
    public String firstDisagreement() {
        List<SimulatedNode> running = running();
        running.sort(Comparator.comparing(SimulatedNode::id));
        Truth truth = new Truth(running);
        if (!truth.equals(agreedOn)) {
            agreedOn = truth;
            agreed.clear();
        }
        // The node that disagreed last time probably still does, so it is checked first.
        if (lastToDisagree != null && lastToDisagree.isRunning()) {
            String disagreement = truth.disagreementOf(lastToDisagree);
            if (!disagreement.isEmpty()) {
                return disagreement;
            }
        }
        for (SimulatedNode observer : running) {
            long epoch = observer.view().epoch();
            if (agreed.getOrDefault(observer.id(), -1L) == epoch) {
                continue;
            }
            String disagreement = truth.disagreementOf(observer);
            if (!disagreement.isEmpty()) {
                lastToDisagree = observer;
                return disagreement;
            }
            agreed.put(observer.id(), epoch);
        }
        return "";
    }

    void carry(NodeId from, NodeId to, byte[] packet) {
        network.carry(from, to, packet.length, time, () -> {
            @Nullable SimulatedNode target = nodes.get(to);
            if (target != null) {
                target.on(new Event.Received(from, packet));
            }
        });
    }

    void observe(SimulatedNode node, ClusterEvent event) {
        observer.accept(node, event);
    }
}
