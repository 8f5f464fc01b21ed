package dev.hypha.local;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.LabelProof;
import dev.hypha.core.Node;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.NodeServices;
import dev.hypha.core.NodeSpec;
import dev.hypha.core.NodeSpec.NodeIdentity;
import dev.hypha.core.Observation;
import dev.hypha.core.PreparedNode;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Authorizer;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// The parts of a [LocalRuntime], and the methods that start and connect its nodes.
///
/// @param described the nodes
/// @param known the functions and types that all nodes know
/// @param prepared the objects and labels that all nodes have; closed after the last node
/// @param transport how the nodes are connected
/// @param options the settings of all nodes
/// @param authorizer decides who may call which functions
/// @param listeners the listeners of the nodes
record LocalCluster(
        List<LocalNodeBuilder> described,
        CatalogueSet known,
        PreparedNode prepared,
        LocalTransport transport,
        NodeOptions options,
        Authorizer authorizer,
        List<RuntimeListener> listeners,
        List<String> logContextKeys,
        boolean slowStart) {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    /// Starts the nodes without connecting them. If one fails, the nodes that were started before are closed.
    List<Node> startNodes() {
        String cluster = "local-%016x".formatted(ThreadLocalRandom.current().nextLong());
        ValueCodec values = new ForyCodec(known);
        List<Node> nodes = new ArrayList<>();
        try {
            for (LocalNodeBuilder each : described) {
                nodes.add(Node.start(new NodeSpec(
                        new NodeIdentity(
                                cluster,
                                each.id(),
                                each.runsCalls(),
                                prepared.labels(each.labels()),
                                each.taints(),
                                each.resources()),
                        known,
                        values,
                        each.bindings(prepared.bindings()),
                        Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()),
                        authorizer,
                        LabelProof.ONE_PROGRAM,
                        new Observation(listeners, Optional::empty),
                        each.options(options))));
                nodes.getLast().logContextKeys(logContextKeys);
                NodeBridge.of(nodes.getLast()).slowStart(slowStart);
                nodes.getLast().setUpBy(prepared);
            }
        } catch (RuntimeException e) {
            nodes.forEach(Node::kill);
            throw e;
        }
        NodeServices.Environment environment = NodeServices.Environment.local(Map.of(
                "coordination.algorithm",
                "single",
                "coordination.members",
                nodes.getFirst().id().name()));
        nodes.forEach(each -> each.services().configure(environment));
        List<NodeBridge> bridges = nodes.stream().map(NodeBridge::of).toList();
        bridges.forEach(each -> each.group(bridges));
        return nodes;
    }

    /// Connects every node to every other one.
    static void join(List<Node> nodes, Endpoints endpoints) {
        List<Endpoint> bound = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            bound.add(nodes.get(i).listen(endpoints.of(i)));
        }
        for (int i = 0; i < nodes.size(); i++) {
            for (int j = 0; j < nodes.size(); j++) {
                if (i != j) {
                    nodes.get(i).peers().add(bound.get(j));
                }
            }
        }
        for (Node node : nodes) {
            awaitJoined(node);
        }
    }

    private static void awaitJoined(Node node) {
        try {
            if (!node.peers().awaitConnected(JOIN_TIMEOUT)) {
                throw new IllegalStateException("HYP-RUN-002 node " + node.id() + " could not reach the others within "
                        + JOIN_TIMEOUT + ": " + String.join("; ", node.peers().disconnected()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the nodes were being joined", e);
        }
    }
}
