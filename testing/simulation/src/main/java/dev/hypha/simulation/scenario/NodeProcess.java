package dev.hypha.simulation.scenario;

import dev.hypha.ClusterEvent;
import dev.hypha.DrainReport;
import dev.hypha.NodeId;
import dev.hypha.cluster.RealMembership;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.LabelProof;
import dev.hypha.core.Node;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.NodeSpec;
import dev.hypha.core.Observation;
import dev.hypha.security.Authorizer;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.SimulatedThread;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.mix.AttemptFunctionsCatalogue;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.MixFunctionsCatalogue;
import dev.hypha.testkit.internal.mix.QueueFunctionsCatalogue;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.internal.SimulatedNetwork;
import dev.hypha.transport.internal.SimulatedTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One life of a node.
final class NodeProcess {
    private static final CatalogueSet FUNCTIONS = CatalogueSet.of(
            new MixFunctionsCatalogue(), new QueueFunctionsCatalogue(), new AttemptFunctionsCatalogue());

    /// The node's name, with a `'` for each restart.
    final String name;

    final int slots;
    final SimulatedTransport transport;
    final Node node;
    private @Nullable RealMembership membership;
    private boolean up = true;

    NodeProcess(String name, boolean works, Shape shape, SimulatedNetwork network) {
        RandomGenerator random = Scheduler.current().random();
        NodeId id = new NodeId(nodeName(name));
        Map<String, Long> resources =
                works ? Map.of(Mix.RESOURCE, 1L, NeedResources.PROCESSORS, random.nextInt(4) == 0 ? 2L : 1L) : Map.of();
        this.name = name;
        this.slots = random.nextInt(3) == 0 ? NodeOptions.DEFAULT.concurrency() : random.nextInt(1, 4);
        this.transport = new SimulatedTransport(id.name(), network, shape.transportOptions(random));
        this.node = Node.start(new NodeSpec(
                new NodeSpec.NodeIdentity("simulated", id, works, Map.of(), List.of(), resources),
                FUNCTIONS,
                new MixCodec(),
                Map.of(),
                transport,
                Authorizer.ALLOW_ALL,
                LabelProof.NONE,
                Observation.NONE,
                shape.nodeOptions(slots)));
        node.peers().reconnectGrace(shape.grace());
        Scheduler.current().trace().add(() -> "starts with " + slots + " slots and " + resources);
    }

    static String nodeName(String process) {
        return process.replace("'", "");
    }

    /// Runs something as a thread of a process.
    static <T> T within(String process, Supplier<T> action) {
        SimulatedThread thread = Scheduler.current().thread();
        String before = thread.process();
        thread.moveTo(process);
        try {
            return action.get();
        } finally {
            thread.moveTo(before);
        }
    }

    /// Acts on the node as one of its own threads.
    void act(Consumer<Node> action) {
        var _ = within(name, () -> {
            action.accept(node);
            return node;
        });
    }

    /// @param gossip gets the events of real membership, if the node is to have it
    void connect(Set<Endpoint> peers, @Nullable Consumer<ClusterEvent> gossip) {
        act(_ -> {
            List<String> endpoints = node.self().runsCalls()
                    ? List.of(node.listen(new Endpoint.Memory(node.id().name())).toString())
                    : List.of();
            if (gossip == null) {
                peers.forEach(node.peers()::add);
            } else {
                membership = new RealMembership(node, endpoints, peers, gossip);
            }
        });
    }

    boolean isUp() {
        return up;
    }

    DrainReport leave(Duration timeout) {
        up = false;
        return within(name, () -> {
            if (membership != null) {
                membership.draining();
            }
            Scheduler.current().trace().add(() -> "begins to leave");
            DrainReport report = node.leave(timeout);
            Scheduler.current().trace().add(() -> "has left: " + report.summary());
            return report;
        });
    }

    void kill(boolean silently) {
        up = false;
        transport.unplug(silently);
        act(Node::kill);
        if (membership != null) {
            membership.stop();
        }
    }
}
