package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.CodecLimits;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.security.Authorizer;
import dev.hypha.spi.ValueCodec;
import dev.hypha.testkit.TenantPropagator;
import dev.hypha.transport.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Creates nodes.
final class TestNodes {
    /// The name of a node that runs no calls.
    static final String CLIENT = "only-a-client";

    private static final CatalogueSet CATALOGUES = CatalogueSet.find(TestNodes.class.getClassLoader());
    private static final ForyCodec VALUES = new ForyCodec(CATALOGUES);

    private TestNodes() {}

    static Node node(String name, Transport transport, ChannelOptions channels) {
        return node(name, transport, NodeOptions.DEFAULT.withChannels(channels));
    }

    static Node node(String name, Transport transport, NodeOptions options) {
        return node(name, transport, Authorizer.ALLOW_ALL, options);
    }

    static Node node(String name, Transport transport, Authorizer authorizer, NodeOptions options) {
        return node(name, transport, authorizer, options, Map.of());
    }

    static Node node(String name, Transport transport, Map<String, Long> resources) {
        return node(name, transport, Authorizer.ALLOW_ALL, NodeOptions.DEFAULT, resources);
    }

    private static Node node(
            String name, Transport transport, Authorizer authorizer, NodeOptions options, Map<String, Long> resources) {
        return node(name, transport, authorizer, options, resources, VALUES);
    }

    static Node propagating(String name, Transport transport) {
        Map<Class<?>, Object> bindings = new HashMap<>();
        Propagators.addTo(bindings, new TenantPropagator());
        return node(name, transport, Authorizer.ALLOW_ALL, NodeOptions.DEFAULT, Map.of(), VALUES, bindings);
    }

    /// A codec that has seen no value.
    static ForyCodec newCodec() {
        return new ForyCodec(CATALOGUES);
    }

    static Node node(String name, Transport transport, CodecLimits limits) {
        return node(name, transport, NodeOptions.DEFAULT, new ForyCodec(CATALOGUES, limits));
    }

    static Node node(String name, Transport transport, NodeOptions options, ValueCodec values) {
        return node(name, transport, Authorizer.ALLOW_ALL, options, Map.of(), values);
    }

    private static Node node(
            String name,
            Transport transport,
            Authorizer authorizer,
            NodeOptions options,
            Map<String, Long> resources,
            ValueCodec values) {
        return node(name, transport, authorizer, options, resources, values, Map.of());
    }

    private static Node node(
            String name,
            Transport transport,
            Authorizer authorizer,
            NodeOptions options,
            Map<String, Long> resources,
            ValueCodec values,
            Map<Class<?>, Object> bindings) {
        return Node.start(new NodeSpec(
                new NodeSpec.NodeIdentity(
                        "test", new NodeId(name), !name.equals(CLIENT), Map.of(), List.of(), resources),
                CATALOGUES,
                values,
                bindings,
                transport,
                authorizer,
                LabelProof.NONE,
                Observation.NONE,
                options));
    }
}
