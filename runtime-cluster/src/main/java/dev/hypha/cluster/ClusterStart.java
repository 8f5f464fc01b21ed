package dev.hypha.cluster;

import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.Catalogues;
import dev.hypha.core.Node;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.NodeSpec;
import dev.hypha.core.NodeSpec.NodeIdentity;
import dev.hypha.core.Observation;
import dev.hypha.core.Peers;
import dev.hypha.core.PreparedNode;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.discovery.CombinedDiscovery;
import dev.hypha.discovery.Discovery;
import dev.hypha.membership.Member;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.security.Authorizer;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Starts a [ClusterRuntime]: checks the settings, binds the endpoint, connects to peers, and waits for one if it is a
/// client.
///
/// @param identity the identity of the node
/// @param known its functions and types
/// @param codec creates the codec for these types
/// @param prepared the objects on which instance methods run, and the resources that are closed with the node
/// @param wires where it listens and which nodes it connects to
/// @param society its membership settings
/// @param rules the rules that decide who may do what on the node
/// @param checkpoints opens the store of checkpoints; null for none
/// @param listeners receive its events
/// @param options the tuning options
record ClusterStart(
        NodeIdentity identity,
        CatalogueSet known,
        Function<CatalogueSet, ValueCodec> codec,
        PreparedNode prepared,
        Wires wires,
        Society society,
        NodeRules.Source rules,
        @Nullable Supplier<CheckpointStore> checkpoints,
        List<RuntimeListener> listeners,
        NodeOptions options) {
    private static final Logger LOG = NodeLog.of(ClusterRuntime.class);
    /// How long a client that is connected to one node waits for connections to the nodes that this one knows.
    private static final Duration MEETING_TIMEOUT = Duration.ofSeconds(3);
    /// How often a waiting client checks whether all nodes refuse it.
    private static final Duration LOOK = Duration.ofMillis(100);

    /// The endpoints where a node listens and to which it connects.
    ///
    /// @param listen null for a client
    /// @param advertise the endpoint to which others connect, if it is another one
    /// @param peers the nodes to dial, possibly including this one
    /// @param discovery finds more of them; not started
    /// @param security decides where nodes may listen and connect, and identifies peers
    /// @param insecure whether plaintext may leave this machine
    /// @param connectTimeout how long a client waits for a first node
    /// @param replicaIfTaken whether it fails immediately if another client has its name, to become a replica
    /// @param transport creates the transport
    record Wires(
            @Nullable Endpoint listen,
            @Nullable Endpoint advertise,
            List<Endpoint> peers,
            List<Discovery> discovery,
            SecurityProvider security,
            boolean insecure,
            Duration connectTimeout,
            boolean replicaIfTaken,
            Function<SecurityProvider, Transport> transport) {}

    /// The node's settings for the membership.
    ///
    /// @param times of the membership protocol
    /// @param fencing which part of a divided cluster continues as before
    /// @param clusterSize how many workers there are, 0 if that is not fixed
    /// @param members the workers that count for a quorum; empty if all do
    record Society(MembershipOptions times, FencingPolicy fencing, int clusterSize, Set<NodeId> members) {}

    /// Starts a node with the settings of a builder.
    static ClusterRuntime start(ClusterSettings settings) {
        settings.check();
        SecurityProvider security = settings.openSecurity();
        NodeNames names = NodeNames.choose(settings, security.self());
        CatalogueSet known = settings.catalogues == null ? Catalogues.found() : Catalogues.only(settings.catalogues);
        Wires wires = new Wires(
                settings.listen,
                settings.advertise,
                List.copyOf(settings.peers),
                settings.discovery.stream().map(Supplier::get).toList(),
                security,
                settings.insecure,
                settings.connectTimeout,
                settings.replicaIfTaken,
                settings.transport);
        Society society =
                new Society(settings.membership, settings.fencing, settings.clusterSize, settings.quorumMembers);
        Map<String, String> labels = new LinkedHashMap<>(settings.labels);
        if (!settings.client) {
            labels.putAll(QuorumGuard.policy(society).labels());
        }
        PreparedNode prepared = settings.client
                ? PreparedNode.without(settings.bindings)
                : settings.setups.prepare(names.node().name(), settings.bindings);
        NodeIdentity identity = new NodeIdentity(
                names.cluster(),
                names.node(),
                !settings.client,
                prepared.labels(labels),
                settings.taints,
                settings.resources);
        ClusterRuntime runtime;
        try {
            runtime = Observation.listening(
                    prepared.listeners(settings.listeners),
                    settings.observation,
                    listeners -> new ClusterStart(
                                    identity,
                                    known,
                                    settings.codec,
                                    prepared,
                                    wires,
                                    society,
                                    settings.rules,
                                    settings.checkpoints,
                                    listeners,
                                    settings.options)
                            .startNode(settings));
        } catch (RuntimeException e) {
            prepared.close();
            throw e;
        }
        if (!settings.client) {
            settings.exitWhenStuckFor.ifPresent(runtime::exitWhenStuckFor);
        }
        if (settings.closeOnShutdown) {
            runtime.closeOnShutdown();
        }
        return runtime;
    }

    private ClusterRuntime startNode(ClusterSettings settings) {
        SecurityProvider security = wires.security();
        checkPeers(security);
        Libraries.prepare(settings.services);
        Operations operations = new Operations(ApplicationCode.read(
                settings.applicationVersion, identity.runsCalls() ? known.functions() : List.of()));
        Map<Class<?>, Object> bound = new HashMap<>(prepared.bindings());
        bound.put(Operations.class, operations);
        NodeRules opened = NodeRules.open(rules, security);
        @Nullable CheckpointStore store = null;
        Node node;
        try {
            store = checkpoints == null ? null : checkpoints.get();
            node = Node.startUnready(new NodeSpec(
                    identity,
                    known,
                    codec.apply(known),
                    bound,
                    wires.transport().apply(security),
                    opened.authorizer(),
                    opened,
                    new Observation(listeners, security::certificateExpiry),
                    options));
        } catch (RuntimeException e) {
            opened.close();
            if (store != null) {
                store.close();
            }
            throw e;
        }
        node.setUpBy(prepared);
        announceRelease(node);
        node.inspection().rememberEnded();
        if (settings.holdCalls) {
            node.holdCalls();
        }
        NodeCheckpoints kept = NodeCheckpoints.of(node, identity.cluster(), store);
        node.whenFreed(() -> {
            prepared.close();
            opened.close();
            kept.close();
        });
        @Nullable ClusterControl control = null;
        try {
            NodeBridge.of(node).slowStart(settings.slowStart);
            NodeBridge.of(node).partialMesh(settings.partialMesh);
            node.peers().reconnectGrace(settings.reconnectGrace);
            node.logContextKeys(List.copyOf(settings.logContextKeys));
            QuorumGuard quorum = new QuorumGuard(node, society);
            if (identity.runsCalls()) {
                FailureClasses.initialize();
                quorum.fenceUntilFirstView();
            }
            List<NodeService> configured = startServices(node, Map.copyOf(settings.services));
            @Nullable Endpoint endpoint = wires.listen() == null ? null : node.listen(wires.listen());
            control = new ClusterControl(
                    node,
                    self(endpoint, node.startedAtMillis()),
                    new HashSet<>(wires.peers()),
                    society.times(),
                    quorum,
                    operations::leaveSuperseded);
            node.farewell(control::leave);
            control.start(CombinedDiscovery.of(wires.discovery()), settings.connectOnDemand);
            if (!identity.runsCalls() && !settings.connectInBackground) {
                awaitFirst(node);
                control.awaitMet(MEETING_TIMEOUT);
            }
            if (wires.insecure()) {
                LOG.warn(
                        "node {} is insecure: anyone who can reach it can run any function and read its traffic",
                        identity.id());
            }
            if (opened.authorizer().equals(Authorizer.NO_POLICY) && identity.runsCalls()) {
                LOG.warn("node {}: {}", identity.id(), Authorizer.Decision.NO_POLICY.because());
            }
            ClusterRuntime runtime = new ClusterRuntime(node, control, endpoint, kept, this);
            operations.operateOn(runtime);
            configured.forEach(each -> each.ready(runtime));
            node.ready();
            return runtime;
        } catch (RuntimeException e) {
            node.kill();
            if (control != null) {
                control.close();
            }
            throw e;
        }
    }

    private void announceRelease(Node node) {
        HyphaRelease release = HyphaRelease.current();
        LOG.info("node {} runs Hypha {}, release {}", identity.id(), Version.CURRENT, release.text());
        Map<String, Long> byCommit = Map.of(release.commit().orElse("unknown"), (long) release.number());
        node.services().metrics().provideEach("hypha.node.release", () -> byCommit);
    }

    /// Starts the services that are configured. Those of a client start on first use.
    private List<NodeService> startServices(Node node, Map<String, String> settings) {
        @Nullable Endpoint listen = settings.isEmpty() ? null : wires.listen();
        @Nullable Endpoint advertised = listen == null ? null : Advertised.of(wires.advertise(), listen);
        node.services()
                .configure(new NodeServices.Environment(settings, wires.security(), host(listen), host(advertised)));
        return identity.runsCalls() ? node.services().configured() : List.of();
    }

    private static String host(@Nullable Endpoint endpoint) {
        return endpoint instanceof Endpoint.Tcp tcp ? tcp.host() : "127.0.0.1";
    }

    private Member self(@Nullable Endpoint bound, long startedAtMillis) {
        List<String> endpoints = bound == null
                ? List.of()
                : List.of(Advertised.of(wires.advertise(), bound).toString());
        NodeFacts facts = new NodeFacts(
                identity.labels(),
                identity.taints(),
                capacity(),
                0,
                known.fingerprint(),
                Version.CURRENT,
                identity.runsCalls());
        return Member.starting(identity.id(), startedAtMillis, endpoints, facts);
    }

    /// Returns the resources to publish. They include the slots, although calls cannot reserve these.
    private Map<String, Long> capacity() {
        Map<String, Long> capacity = new HashMap<>(identity.resources());
        if (identity.runsCalls()) {
            capacity.put("slots", (long) options.concurrency());
        }
        return capacity;
    }

    /// Reports a peer that the security settings never allow this node to reach. This is a mistake in the
    /// configuration, and retrying would not help.
    private void checkPeers(SecurityProvider security) {
        for (Endpoint peer : wires.peers()) {
            if (peer instanceof Endpoint.Tcp(var host, var _)) {
                try {
                    security.checkConnect(InetAddress.getByName(host));
                } catch (UnknownHostException e) {
                    LOG.debug("{} cannot be resolved yet", host, e);
                }
            }
        }
    }

    private void awaitFirst(Node node) {
        long end = System.nanoTime() + wires.connectTimeout().toNanos();
        try {
            while (true) {
                long look = System.nanoTime();
                if (reaches(node.peers())) {
                    return;
                }
                String why = String.join("; ", node.peers().disconnected());
                if (wires.replicaIfTaken() && why.contains(TransportException.Code.DUPLICATE_NODE.text())) {
                    throw new NameTakenException(unreached("", why));
                }
                if (System.nanoTime() - look < LOOK.toNanos()) {
                    throw new IllegalStateException(unreached(", and waiting would not help", why));
                }
                if (System.nanoTime() - end >= 0) {
                    throw new IllegalStateException(
                            unreached(" within " + wires.connectTimeout().toMillis() + " ms", why));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a first node", e);
        }
    }

    /// Waits for a short time until a peer is connected. Returns earlier if all peers refuse this node permanently,
    /// unless discovery may still find others.
    private boolean reaches(Peers peers) throws InterruptedException {
        return wires.discovery().isEmpty() ? peers.awaitAnyConnectedOrAllRefused(LOOK) : peers.awaitAnyConnected(LOOK);
    }

    private String unreached(String time, String why) {
        return "HYP-RUN-003 no node of cluster " + identity.cluster() + " could be reached" + time + ": " + why;
    }
}
