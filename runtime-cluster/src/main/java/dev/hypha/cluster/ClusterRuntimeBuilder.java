package dev.hypha.cluster;

import dev.hypha.ContextPropagator;
import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.discovery.Discovery;
import dev.hypha.discovery.DiscoverySpec;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.security.Authorizer;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.FileLocations;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a [ClusterRuntime]. A worker must [#listen], or it must be a [#client].
public final class ClusterRuntimeBuilder {
    /// The cluster's name if no other one is given.
    public static final String DEFAULT_CLUSTER = "hypha";

    /// The default time in which a client looks for a first node.
    public static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterSettings settings = new ClusterSettings();

    ClusterRuntimeBuilder() {}

    /// Applies all settings of a configuration. Later calls of this builder override them.
    ///
    /// @param config the configuration
    /// @return this
    public ClusterRuntimeBuilder config(ClusterConfig config) {
        settings.apply(config);
        return this;
    }

    /// Sets the cluster's name; the node refuses nodes of other clusters.
    ///
    /// @param name by default the name in the certificate, or [#DEFAULT_CLUSTER] without a certificate
    /// @return this
    public ClusterRuntimeBuilder cluster(String name) {
        settings.cluster(name);
        return this;
    }

    /// Sets the node's name, which no other node of the cluster may have.
    ///
    /// @param name by default the name in the certificate, or `node-` or `client-` and a random number without a
    ///     certificate
    /// @return this
    public ClusterRuntimeBuilder node(String name) {
        settings.node = new NodeId(name);
        return this;
    }

    /// Makes the node a client: it spawns calls, never runs any, and does not listen.
    ///
    /// @return this
    public ClusterRuntimeBuilder client() {
        settings.client = true;
        return this;
    }

    /// Makes the node one of several clients that share a name and a certificate. Its own name is the shared one,
    /// followed by `--` and a random text. Policies identify all of them by their certificate.
    ///
    /// @return this
    public ClusterRuntimeBuilder replica() {
        settings.replica = true;
        return client();
    }

    /// Makes it a [#replica] if another client has its name.
    ClusterRuntimeBuilder replicaIfTaken() {
        settings.replicaIfTaken = true;
        return this;
    }

    /// Sets where other nodes reach this one.
    ///
    /// @param endpoint for example `tcp://127.0.0.1:7101`, or `tcp://127.0.0.1:0` for any free port
    /// @return this
    public ClusterRuntimeBuilder listen(String endpoint) {
        return listen(Endpoint.parse(endpoint));
    }

    /// Sets where other nodes reach this one.
    ///
    /// @param endpoint the endpoint
    /// @return this
    public ClusterRuntimeBuilder listen(Endpoint endpoint) {
        settings.listen = Objects.requireNonNull(endpoint, "endpoint");
        return this;
    }

    /// Sets the endpoint that other nodes connect to, if it differs from the one where this node listens: behind a
    /// port mapping, or with several addresses.
    ///
    /// @param endpoint by default the endpoint where the node listens, or the first address of the machine if it
    ///     listens at every address; port 0 stands for the port that was bound
    /// @return this
    public ClusterRuntimeBuilder advertise(String endpoint) {
        settings.advertise = Endpoint.parse(endpoint);
        return this;
    }

    /// Adds a way to find nodes. One live node is enough, because it knows all others.
    ///
    /// @param way creates it, once for each start; the runtime closes it
    /// @return this
    public ClusterRuntimeBuilder discovery(Supplier<Discovery> way) {
        settings.discovery.add(Objects.requireNonNull(way, "way"));
        return this;
    }

    /// Adds a way to find nodes, in the form that configurations use.
    ///
    /// @param way for example `dns:nodes.example.org:7101` or `file:/etc/hypha/nodes`
    /// @return this
    public ClusterRuntimeBuilder discovery(String way) {
        return discovery(DiscoverySpec.parse(way)::create);
    }

    /// Sets which part of a divided cluster continues as before.
    ///
    /// @param policy [FencingPolicy#AUTO] by default
    /// @return this
    public ClusterRuntimeBuilder fencing(FencingPolicy policy) {
        settings.fencing = Objects.requireNonNull(policy, "policy");
        return this;
    }

    /// Sets how many workers the whole cluster has. A quorum is a majority of them.
    ///
    /// @param workers 0, the default, if it is not fixed
    /// @return this
    public ClusterRuntimeBuilder clusterSize(int workers) {
        settings.clusterSize(workers);
        return this;
    }

    /// Lets only some workers count for a quorum, so that the loss of others fences nobody. Give all workers the same.
    ///
    /// @param names none, the default, if all workers count
    /// @return this
    public ClusterRuntimeBuilder quorumMembers(String... names) {
        settings.quorumMembers = Stream.of(names).map(NodeId::new).collect(Collectors.toUnmodifiableSet());
        return this;
    }

    /// Sets the times of the membership protocol, which all nodes of a cluster should share.
    ///
    /// @param times [MembershipOptions#DEFAULT] by default
    /// @return this
    public ClusterRuntimeBuilder membership(MembershipOptions times) {
        settings.membership = Objects.requireNonNull(times, "times");
        return this;
    }

    /// Lets connections resume after a break, so that no call is lost while both nodes live. The smaller value of the
    /// two nodes holds.
    ///
    /// @param grace how long calls wait for that; zero by default
    /// @return this
    public ClusterRuntimeBuilder reconnectGrace(Duration grace) {
        settings.reconnectGrace(grace);
        return this;
    }

    /// Adds nodes to connect to. The list may be the same on all nodes: an endpoint that belongs to this node
    /// itself is skipped.
    ///
    /// @param endpoints for example `tcp://127.0.0.1:7101`; several calls add up
    /// @return this
    public ClusterRuntimeBuilder peers(String... endpoints) {
        for (String each : endpoints) {
            settings.peers.add(Endpoint.parse(each));
        }
        return this;
    }

    /// Adds nodes to connect to.
    ///
    /// @param endpoints where they listen; several calls add up
    /// @return this
    public ClusterRuntimeBuilder peers(List<Endpoint> endpoints) {
        settings.peers.addAll(endpoints);
        return this;
    }

    /// Sets the version of the application, which the console and `hypha node ls` show. Placements do not see it.
    ///
    /// @param version any text; by default the `Implementation-Version` of the jars that contain the functions
    /// @return this
    public ClusterRuntimeBuilder applicationVersion(String version) {
        settings.applicationVersion = Optional.of(version.strip()).filter(text -> !text.isEmpty());
        return this;
    }

    /// Sets a label by which placements can select the node.
    ///
    /// @param key the label
    /// @param value its value
    /// @return this
    public ClusterRuntimeBuilder label(String key, String value) {
        settings.labels.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
        return this;
    }

    /// Adds a taint, which keeps calls away that do not tolerate it.
    ///
    /// @param taint the taint
    /// @return this
    public ClusterRuntimeBuilder taint(Taint taint) {
        settings.taints.add(Objects.requireNonNull(taint, "taint"));
        return this;
    }

    /// Sets the amount of a resource that the node has, and that calls can hold while they run.
    ///
    /// @param name the resource, such as `gpu`
    /// @param amount at least 0
    /// @return this
    public ClusterRuntimeBuilder resource(String name, long amount) {
        settings.resources.put(Objects.requireNonNull(name, "name"), amount);
        return this;
    }

    /// Binds the object on which the instance methods of a class run.
    ///
    /// @param <T> the class
    /// @param type the class that declares the functions
    /// @param object the object on which they run
    /// @return this
    public <T> ClusterRuntimeBuilder bind(Class<T> type, T object) {
        settings.bindings.put(type, type.cast(Objects.requireNonNull(object, "object")));
        return this;
    }

    /// Lets a value of the caller's thread, such as a tenant, travel with calls.
    ///
    /// @param propagator one that all nodes have
    /// @return this
    public ClusterRuntimeBuilder propagating(ContextPropagator propagator) {
        Propagators.addTo(settings.bindings, propagator);
        return this;
    }

    /// Lets a setup open the resources that functions need, and bind their objects, when the node starts. The
    /// settings of this builder override those of a setup. A client runs no calls, so it is not set up.
    ///
    /// @param setup several setups are used one after the other, but only the first of each class
    /// @return this
    public ClusterRuntimeBuilder setup(NodeSetup setup) {
        settings.setups.add(setup);
        return this;
    }

    /// Uses the setups that jars on the class path list in `META-INF/services`, as `hypha node` does.
    ///
    /// @return this
    public ClusterRuntimeBuilder setupsOnClassPath() {
        settings.setups.addThoseOnClassPath();
        return this;
    }

    /// Sets a value that setups read with [NodeSetup.Node#setting].
    ///
    /// @param name the setting
    /// @param value its value
    /// @return this
    public ClusterRuntimeBuilder setting(String name, String value) {
        settings.setups.setting(name, value);
        return this;
    }

    /// Prefers a quick start to fast calls.
    ClusterRuntimeBuilder forFewCalls() {
        settings.codec = ForyCodec::forFewValues;
        return this;
    }

    /// Limits the node's functions to those of these catalogues, instead of all on the class path.
    ///
    /// @param some the catalogues; several calls add up
    /// @return this
    public ClusterRuntimeBuilder functions(Catalogue... some) {
        if (settings.catalogues == null) {
            settings.catalogues = new ArrayList<>();
        }
        settings.catalogues.addAll(List.of(some));
        return this;
    }

    /// Sets how connections are encrypted, and how each end proves who it is. Without it the node uses plaintext,
    /// on loopback only.
    ///
    /// @param provider for example [dev.hypha.security.tls.MutualTls]
    /// @return this
    public ClusterRuntimeBuilder security(SecurityProvider provider) {
        Objects.requireNonNull(provider, "provider");
        settings.security = () -> provider;
        return this;
    }

    /// Allows plaintext beyond loopback: anyone who reaches the port can run any function and read all traffic. Use
    /// it only in networks that nobody else can reach.
    ///
    /// @return this
    public ClusterRuntimeBuilder insecure() {
        settings.insecure = true;
        return this;
    }

    /// Sets how long a client waits for a first node.
    ///
    /// @param timeout [#DEFAULT_CONNECT_TIMEOUT] by default
    /// @return this
    public ClusterRuntimeBuilder connectTimeout(Duration timeout) {
        settings.connectTimeout(timeout);
        return this;
    }

    /// Lets a client start without waiting for a first node, as a worker does. It keeps dialling, and its calls wait
    /// for a node until their deadline or the placement timeout. [ClusterRuntime#connectionProblems] says why it
    /// has no connection.
    ///
    /// @return this
    public ClusterRuntimeBuilder connectInBackground() {
        settings.connectInBackground = true;
        return this;
    }

    /// Keeps the calls of other nodes from starting until [ClusterRuntime#acceptCalls], for a program that has to
    /// prepare itself first. Meanwhile they go to other nodes, or wait in this node's queue. The node's own calls
    /// run.
    ///
    /// @return this builder
    public ClusterRuntimeBuilder holdCalls() {
        settings.holdCalls = true;
        return this;
    }

    /// Prepares the node for a network in which clients reach all workers, but workers may not reach each other. Set it
    /// on all nodes, and turn [#fencing] off.
    ///
    /// The node then judges only nodes to which it has had a connection, and clients bring shared values to workers
    /// that find no copy. Calls still need a direct connection.
    ///
    /// @return this builder
    public ClusterRuntimeBuilder partialMesh() {
        settings.partialMesh = true;
        return this;
    }

    /// Makes a [#partialMesh] a star around its clients, so that a worker costs the other workers nothing. Set it
    /// on all nodes, and give each of them a [#discovery] that lists all workers.
    ///
    /// A worker then dials the others when it first spawns a call, opens a channel, needs a shared value or lists
    /// the nodes. It closes these connections after two minutes without such a use. Until then,
    /// its [ClusterRuntime#view] may be out of date.
    ///
    /// @return this builder
    public ClusterRuntimeBuilder connectOnDemand() {
        settings.connectOnDemand = true;
        return partialMesh();
    }

    /// Sets whether a node starts few calls of a function at first, and more while that pays. Without slow start it
    /// starts another call whenever one is blocked, which can fill the heap or exhaust a connection pool.
    ///
    /// @param enabled true by default
    /// @return this builder
    public ClusterRuntimeBuilder slowStart(boolean enabled) {
        settings.slowStart = enabled;
        return this;
    }

    /// Sends entries of the spawning thread's MDC with each call. The function has them in its MDC, and passes them on
    /// to its children.
    ///
    /// @param keys the keys of the entries, such as `requestId`; at most 16
    /// @return this builder
    public ClusterRuntimeBuilder logContextKeys(String... keys) {
        settings.logContextKeys.addAll(List.of(keys));
        return this;
    }

    /// Drains the node when the JVM shuts down, because of SIGTERM, SIGINT or `System.exit`. This has the same
    /// effect as [ClusterRuntime#close], within the drain timeout of the node's options. Without it the process
    /// ends immediately, and the other nodes consider this one dead. Other shutdown hooks of the program run at
    /// the same time, so they should not close resources that functions need.
    ///
    /// @return this
    public ClusterRuntimeBuilder closeOnShutdown() {
        return closeOnShutdown(true);
    }

    ClusterRuntimeBuilder closeOnShutdown(boolean close) {
        settings.closeOnShutdown = close;
        return this;
    }

    /// Drains a worker, and ends the whole process with the status 4, when abandoned calls have held all its
    /// processors for some time. Use it where something restarts the process. Without it, such a
    /// worker is not ready until those functions return.
    ///
    /// @param time how long the functions may still take
    /// @return this
    public ClusterRuntimeBuilder exitWhenStuckFor(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time before the exit must not be negative, was " + time);
        }
        settings.exitWhenStuckFor = Optional.of(time);
        return this;
    }

    /// Sets the tuning options of the node.
    ///
    /// @param tuning the options, [NodeOptions#DEFAULT] by default
    /// @return this
    public ClusterRuntimeBuilder options(NodeOptions tuning) {
        settings.options = Objects.requireNonNull(tuning, "tuning");
        return this;
    }

    /// Sets the rules that decide who may do what on this node.
    ///
    /// @param authorizer [Authorizer#NO_POLICY] by default if there are certificates,
    ///     [Authorizer#ALLOW_ALL] if not
    /// @return this
    public ClusterRuntimeBuilder authorizer(Authorizer authorizer) {
        settings.rules = new NodeRules.Source.Given(Objects.requireNonNull(authorizer, "authorizer"));
        return this;
    }

    /// Sets the policy that decides who may do what on this node, and which restricted labels nodes have.
    ///
    /// @param policy the policy; everything that it does not allow is denied
    /// @return this
    public ClusterRuntimeBuilder policy(Policy policy) {
        return authorizer(new PolicyAuthorizer(policy, PolicyAuthorizer.Mode.ENFORCE));
    }

    /// Sets the policy that decides who may do what on this node, and which restricted labels nodes have. The
    /// file is read at the start, and watched for changes while the node runs.
    ///
    /// @param file a policy in YAML; [#start] fails with a [dev.hypha.security.policy.PolicyException] if
    ///     it is wrong
    /// @param mode what happens to calls that the policy denies
    /// @return this
    public ClusterRuntimeBuilder policy(Path file, PolicyAuthorizer.Mode mode) {
        settings.policy(file, mode);
        return this;
    }

    /// Also keeps the checkpoints of tasks that this node spawns in a store, so that they outlive the node.
    ///
    /// @param opening opens the store, once for each start; the runtime closes it. By default there is no store
    /// @return this
    public ClusterRuntimeBuilder checkpoints(Supplier<CheckpointStore> opening) {
        settings.checkpoints = Objects.requireNonNull(opening, "opening");
        return this;
    }

    /// Also keeps the checkpoints of tasks in a store, given in the form that configurations use.
    ///
    /// @param kind for example `file`
    /// @param options for example `path`, as in `docs/checkpoints.md`
    /// @return this
    public ClusterRuntimeBuilder checkpoints(String kind, Map<String, String> options) {
        settings.checkpoints(kind, options);
        return this;
    }

    /// Sets the section `coordination` of the configuration, which `docs/coordination.md` describes.
    ///
    /// @param values for example `algorithm` to `raft`; they replace the whole section
    /// @return this
    /// @throws ConfigException if keys are unknown, or values are invalid or contradict each other
    public ClusterRuntimeBuilder coordination(Map<String, String> values) {
        Map<String, String> checked = CoordinationReader.read(values);
        settings.clearCoordination();
        settings.services.putAll(checked);
        return this;
    }

    /// Sets `blobs.common-folders`: the files of calls do not travel if they lie in a folder that both nodes have.
    ///
    /// @param folders each at the same path on all nodes that have it; none by default
    /// @return this
    /// @throws IllegalArgumentException if a path is not absolute, or has a comma
    public ClusterRuntimeBuilder commonFolders(List<Path> folders) {
        for (Path each : folders) {
            if (!each.isAbsolute() || each.toString().contains(",")) {
                throw new IllegalArgumentException(
                        "a common folder needs an absolute path without a comma, was " + each);
            }
        }
        settings.services.compute(
                "blobs.common-folders",
                (_, _) -> folders.isEmpty()
                        ? null
                        : folders.stream().map(Path::toString).collect(Collectors.joining(",")));
        return this;
    }

    /// Sets `blobs.common-bucket`: workers that have [#storeServers] write the files of this node's results there.
    ///
    /// @param prefix such as `s3://films/tmp`; none by default
    /// @return this
    /// @throws IllegalArgumentException if it has another form
    public ClusterRuntimeBuilder commonBucket(String prefix) {
        settings.services.put(
                "blobs.common-bucket", FileLocations.prefixOf(prefix).toString());
        return this;
    }

    /// Sets `blobs.store-servers`: this worker reads and writes objects by itself, at addresses that callers sign.
    ///
    /// @param servers such as `https://s3.example.org`, which includes the hosts below it, or `*`; none by default
    /// @return this
    public ClusterRuntimeBuilder storeServers(List<String> servers) {
        settings.services.compute(
                "blobs.store-servers", (_, _) -> servers.isEmpty() ? null : String.join(",", servers));
        return this;
    }

    /// Adds a listener for the node's events, in addition to those that providers on the class path create.
    ///
    /// @param listener for example one that counts; several are called in the order of registration
    /// @return this
    public ClusterRuntimeBuilder listener(RuntimeListener listener) {
        settings.listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /// Sets the settings for the providers of listeners on the class path, in the form that configurations use.
    ///
    /// @param values for example `otel` to `off`; none by default
    /// @return this
    public ClusterRuntimeBuilder observation(Map<String, String> values) {
        settings.observation = Map.copyOf(values);
        return this;
    }

    /// Sets how the node's transport is created, in order to tune its `TransportOptions` or to wrap it.
    ///
    /// @param opening creates the transport for a security provider, which decides where it may listen and connect;
    ///     the node closes it. [dev.hypha.transport.Transports#open] with the default options by default
    /// @return this
    public ClusterRuntimeBuilder transport(Function<SecurityProvider, Transport> opening) {
        settings.transport = Objects.requireNonNull(opening, "opening");
        return this;
    }

    /// Listens, connects to the peers and, if this is a client, waits for the first of them. A worker does not
    /// wait: it joins peers when they become reachable.
    ///
    /// @return the runtime, to be closed
    /// @throws IllegalArgumentException if the settings contradict each other
    /// @throws IllegalStateException if two catalogues conflict, a setup fails, or a client reaches no node
    ///     in time
    /// @throws dev.hypha.transport.TransportException if the endpoint cannot be bound
    /// @throws dev.hypha.checkpoint.CheckpointException if the store of checkpoints cannot be opened
    /// @throws SecurityRefusal if plaintext would leave this machine without [#insecure], or the certificate
    ///     belongs to another node
    public ClusterRuntime start() {
        try {
            return ClusterStart.start(settings);
        } catch (NameTakenException taken) {
            settings.replicaIfTaken = false;
            settings.replica = true;
            try {
                return ClusterStart.start(settings);
            } catch (IllegalStateException e) {
                taken.addSuppressed(e); // nodes of versions without replicas refuse them
                throw taken;
            }
        }
    }
}
