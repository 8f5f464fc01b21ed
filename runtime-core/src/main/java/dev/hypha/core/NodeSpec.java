package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.NodeLabels;
import dev.hypha.Taint;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.security.Authorizer;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The settings and parts from which an assembly creates a [Node].
///
/// @param identity its name, cluster, labels and taints
/// @param catalogues the functions and types that it knows
/// @param values reads and writes values
/// @param bindings the objects on which instance methods run
/// @param transport carries its frames; closed together with the node
/// @param authorizer decides who may call which functions
/// @param proof decides which restricted labels nodes have
/// @param observation its listeners
/// @param options its other settings
public record NodeSpec(
        NodeIdentity identity,
        CatalogueSet catalogues,
        ValueCodec values,
        Map<Class<?>, Object> bindings,
        Transport transport,
        Authorizer authorizer,
        LabelProof proof,
        Observation observation,
        NodeOptions options) {
    /// Copies the map, and checks that the node does not claim labels that it must not.
    public NodeSpec {
        bindings = Map.copyOf(bindings);
        proof.check(identity.labels());
    }

    /// The identity of a node.
    ///
    /// @param cluster the cluster's name
    /// @param id its name
    /// @param runsCalls false for a client
    /// @param labels its labels
    /// @param taints its taints
    /// @param resources the amounts of its named resources; each of them also becomes a label
    public record NodeIdentity(
            String cluster,
            NodeId id,
            boolean runsCalls,
            Map<String, String> labels,
            List<Taint> taints,
            Map<String, Long> resources) {
        /// Copies the collections and checks the amounts.
        public NodeIdentity {
            labels = Map.copyOf(labels);
            taints = List.copyOf(taints);
            resources = Map.copyOf(resources);
            resources.forEach((name, amount) -> {
                if (name.isEmpty() || amount < 0) {
                    throw new IllegalArgumentException(
                            "node " + id + " has " + amount + " of the resource '" + name + "'");
                }
                if (name.equals(NeedResources.PROCESSORS) && (amount < 1 || amount > Integer.MAX_VALUE)) {
                    throw new IllegalArgumentException("HYP-CONF-002 the resource " + name + " of node " + id
                            + " must be from 1 to " + Integer.MAX_VALUE + ", was " + amount);
                }
            });
        }

        /// A node without named resources.
        ///
        /// @param cluster the cluster's name
        /// @param id its name
        /// @param runsCalls false for a client
        /// @param labels its labels
        /// @param taints its taints
        public NodeIdentity(
                String cluster, NodeId id, boolean runsCalls, Map<String, String> labels, List<Taint> taints) {
            this(cluster, id, runsCalls, labels, taints, Map.of());
        }

        /// Adds the labels that represent the resources, with the [NodeAmounts] of a worker.
        Map<String, String> advertised(Map<String, String> own) {
            Map<String, String> all = new HashMap<>(own);
            Map<String, Long> amounts = runsCalls ? NodeAmounts.addedTo(resources) : resources;
            amounts.forEach((name, amount) -> all.put(NodeLabels.resource(name), Long.toString(amount)));
            return all;
        }
    }
}
