package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.NodeSetups;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.discovery.Discovery;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyFile;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The settings that a [ClusterRuntimeBuilder] collects, whose methods describe them. They start as the defaults.
final class ClusterSettings {
    @Nullable
    String cluster;

    @Nullable
    NodeId node;

    Optional<String> applicationVersion = Optional.empty();
    boolean client;
    boolean replica;
    boolean replicaIfTaken;
    boolean connectInBackground;
    boolean holdCalls;
    boolean slowStart = true;
    boolean partialMesh;
    boolean connectOnDemand;
    final Set<String> logContextKeys = new LinkedHashSet<>();
    Function<CatalogueSet, ValueCodec> codec = ForyCodec::new;

    @Nullable
    Endpoint listen;

    @Nullable
    Endpoint advertise;

    final Set<Endpoint> peers = new LinkedHashSet<>();
    final List<Supplier<Discovery>> discovery = new ArrayList<>();
    FencingPolicy fencing = FencingPolicy.AUTO;
    int clusterSize;
    Set<NodeId> quorumMembers = Set.of();
    MembershipOptions membership = MembershipOptions.DEFAULT;
    Duration reconnectGrace = Duration.ZERO;
    final Map<String, String> labels = new LinkedHashMap<>();
    final List<Taint> taints = new ArrayList<>();
    final Map<String, Long> resources = new LinkedHashMap<>();
    final Map<Class<?>, Object> bindings = new LinkedHashMap<>();
    final NodeSetups setups = new NodeSetups();

    @Nullable
    List<Catalogue> catalogues;

    boolean insecure;
    boolean closeOnShutdown;
    Optional<Duration> exitWhenStuckFor = Optional.empty();

    @Nullable
    Supplier<? extends SecurityProvider> security;

    Duration connectTimeout = ClusterRuntimeBuilder.DEFAULT_CONNECT_TIMEOUT;
    NodeOptions options = NodeOptions.DEFAULT;
    NodeRules.Source rules = new NodeRules.Source.Default();

    @Nullable
    Supplier<CheckpointStore> checkpoints;

    final List<RuntimeListener> listeners = new ArrayList<>();
    Map<String, String> observation = Map.of();
    final Map<String, String> services = new HashMap<>();
    Function<SecurityProvider, Transport> transport = provider -> Transports.open(transportOptions(), provider);

    /// Pings must not end a connection before membership's patience is over.
    private TransportOptions transportOptions() {
        TransportOptions usual = TransportOptions.DEFAULTS;
        long pings =
                Math.ceilDiv(membership.suspicionMinMillis(), usual.pingAfter().toMillis());
        return TransportOptions.builder()
                .pingsMissedMax(Math.clamp(pings, usual.pingsMissedMax(), Integer.MAX_VALUE))
                .build();
    }

    void reconnectGrace(Duration grace) {
        if (grace.isNegative()) {
            throw new IllegalArgumentException("the reconnect grace must not be negative, was " + grace);
        }
        reconnectGrace = grace;
    }

    void cluster(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a cluster must not be blank");
        }
        cluster = name;
    }

    void clusterSize(int workers) {
        if (workers < 0) {
            throw new IllegalArgumentException("the size of a cluster must not be negative, was " + workers);
        }
        clusterSize = workers;
    }

    void connectTimeout(Duration timeout) {
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("the connect timeout must be positive, was " + timeout);
        }
        connectTimeout = timeout;
    }

    void policy(Path file, PolicyAuthorizer.Mode mode) {
        rules = new NodeRules.Source.File(() -> PolicyFile.open(file, mode));
    }

    void checkpoints(String kind, Map<String, String> options) {
        Map<String, String> copy = Map.copyOf(options);
        checkpoints = () -> CheckpointStores.open(kind, copy);
    }

    /// Applies all settings of a configuration. Collections are added to the existing ones.
    void apply(ClusterConfig config) {
        ClusterConfig.Identity identity = config.identity();
        ClusterConfig.Network network = config.network();
        if (config.tls().isEmpty() || !identity.cluster().equals(ClusterRuntimeBuilder.DEFAULT_CLUSTER)) {
            cluster(identity.cluster());
        }
        config.tls().ifPresent(tls -> security = tls::open);
        identity.node().ifPresent(name -> node = name);
        applicationVersion = config.applicationVersion().or(() -> applicationVersion);
        client = identity.client();
        replica = config.replica();
        labels.putAll(identity.labels());
        taints.addAll(identity.taints());
        resources.putAll(identity.resources());
        network.listen().ifPresent(endpoint -> listen = endpoint);
        network.advertise().ifPresent(endpoint -> advertise = endpoint);
        peers.addAll(network.peers());
        network.discovery().forEach(way -> discovery.add(way::create));
        fencing = config.fencing().policy();
        clusterSize(config.fencing().clusterSize());
        if (!config.quorumMembers().isEmpty()) {
            quorumMembers = config.quorumMembers();
        }
        insecure = network.insecure();
        closeOnShutdown = config.closeOnShutdown();
        exitWhenStuckFor = config.exitWhenStuckFor().or(() -> exitWhenStuckFor);
        config.duration(ConfigKey.RECONNECT_GRACE).ifPresent(this::reconnectGrace);
        config.duration(ConfigKey.DEAD_AFTER)
                .ifPresent(time -> membership = membership.withSuspicionMinMillis(time.toMillis()));
        slowStart = slowStart && config.slowStart();
        logContextKeys.addAll(config.logContextKeys());
        config.settings().forEach(setups::setting);
        if (config.nodeSetups()) {
            setups.addThoseOnClassPath();
        }
        config.authorization()
                .policy()
                .ifPresent(file -> policy(file, config.authorization().mode()));
        config.checkpoints()
                .store()
                .ifPresent(kind -> checkpoints(kind, config.checkpoints().options()));
        observation = Map.copyOf(config.observation().forListeners());
        Map<String, String> configured = config.observation().forServices();
        if (configured.containsKey(ConfigKey.COORDINATION_ALGORITHM.text())) {
            clearCoordination();
        }
        services.putAll(configured);
        services.remove(CoordinationPlaces.WITHOUT_NETWORK); // the program gives it one
        connectTimeout(network.connectTimeout());
        options = config.options();
    }

    /// The keys of this section are checked together, so two sources must not be mixed.
    void clearCoordination() {
        services.keySet().removeIf(key -> key.startsWith(CoordinationReader.PREFIX));
    }

    /// Refuses settings that contradict each other.
    void check() {
        if (replica && !client) {
            throw contradiction("only clients can share a name; remove replica, or make it a client");
        }
        if (client && listen != null) {
            throw contradiction("a client does not listen; remove listen " + listen + ", or remove client");
        }
        if (client && peers.isEmpty() && discovery.isEmpty()) {
            throw contradiction("a client needs peers, for example tcp://127.0.0.1:7101, or a way of discovery");
        }
        if (!client && listen == null) {
            throw contradiction("a node that runs calls must listen, for example at tcp://127.0.0.1:7101; or make it a"
                    + " client, which only spawns");
        }
        if ("single".equals(services.get(ConfigKey.COORDINATION_ALGORITHM.text()))
                && !services.containsKey(ConfigKey.COORDINATION_MEMBERS.text())
                && !client
                && !(peers.isEmpty() && discovery.isEmpty())) {
            throw contradiction("coordination.algorithm is single, but the node has peers, and each would have locks"
                    + " of its own; name one node in coordination.members, or use raft");
        }
        if (!quorumMembers.isEmpty() && fencing != FencingPolicy.AUTO && fencing != FencingPolicy.QUORUM) {
            throw contradiction("quorum-members has no effect with the fencing " + fencing + "; remove one of them");
        }
        if (security != null && insecure) {
            throw contradiction("insecure allows plaintext, but a certificate is configured; remove one of them");
        }
    }

    private static IllegalArgumentException contradiction(String problem) {
        return new IllegalArgumentException("HYP-CONF-004 " + problem);
    }

    /// Opens what secures the connections: certificates if there are any, otherwise plaintext.
    SecurityProvider openSecurity() {
        return security != null
                ? security.get()
                : insecure ? PlaintextSecurity.insecure() : PlaintextSecurity.loopbackOnly();
    }
}
