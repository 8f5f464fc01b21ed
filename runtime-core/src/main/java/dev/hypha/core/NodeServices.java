package dev.hypha.core;

import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.BridgeLookup;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.RuntimeClosed;
import dev.hypha.spi.internal.Services;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [NodeService]s of one node, and their access to it. Thread safe. Not for applications.
///
/// This class gets no further public methods: Hypha's libraries reach a node through an internal bridge.
public final class NodeServices {
    static {
        BridgeLookup.install(runtime -> of(runtime).bridge);
    }

    private final NodeBase node;
    private final NodeBridge bridge;
    private final ServiceMetrics metrics = new ServiceMetrics();
    private final Map<Connection, MessagePipe> pipes = new ConcurrentHashMap<>();
    private final Map<NodeId, List<MessagePipe>> pipesByPeer = new ConcurrentHashMap<>();
    private final Map<Long, NodeService> byId = new ConcurrentHashMap<>();

    /// In the order of their start. A service can use those before it.
    private final List<NodeService> started = new CopyOnWriteArrayList<>();

    private volatile Environment environment = Environment.local(Map.of());
    private @Nullable List<NodeService.Provider> providers;
    private boolean stopped;

    /// A runtime that has services.
    public interface Owner {
        /// The services of the runtime's node. Not for applications.
        ///
        /// @return the same object on each call
        NodeServices services();
    }

    /// What services need to know of the runtime's configuration.
    ///
    /// @param settings the checked values by key, such as `coordination.folder`; durations as ISO 8601
    /// @param security secures the node's connections
    /// @param listenHost the address at which the node listens
    /// @param advertisedHost the address at which other nodes reach it
    public record Environment(
            Map<String, String> settings, SecurityProvider security, String listenHost, String advertisedHost) {

        /// The environment of a node that is only reached from this machine.
        ///
        /// @param settings the checked values by key
        /// @return plaintext on loopback
        public static Environment local(Map<String, String> settings) {
            return new Environment(settings, PlaintextSecurity.loopbackOnly(), "127.0.0.1", "127.0.0.1");
        }
    }

    NodeServices(NodeBase node, NodeBridge bridge) {
        this.node = node;
        this.bridge = bridge;
        OldJackson.warnOnce();
    }

    /// Returns the services of a runtime.
    ///
    /// @param runtime one of Hypha's runtimes
    /// @return its services
    public static NodeServices of(DistributedRuntime runtime) {
        if (runtime instanceof Owner owner) {
            return owner.services();
        }
        throw new IllegalArgumentException("pass the LocalRuntime or ClusterRuntime itself, not a "
                + runtime.getClass().getName());
    }

    /// Sets the environment. Must be called before the node has connections.
    ///
    /// @param given the environment
    public void configure(Environment given) {
        environment = given;
    }

    /// Returns the services that have settings, and starts them if necessary.
    ///
    /// @return in the order of their names
    public List<NodeService> configured() {
        return environment.settings().entrySet().stream()
                // Each worker of `hypha run` has this setting, and most never use it.
                .filter(each -> !each.equals(Map.entry(CoordinationPlaces.ALGORITHM, CoordinationPlaces.IN_PROGRAM)))
                .map(each -> each.getKey().substring(0, each.getKey().indexOf('.')))
                .distinct()
                .sorted()
                .map(this::get)
                .toList();
    }

    /// Returns a service, and starts it if necessary.
    ///
    /// @param name its name
    /// @return the service
    /// @throws IllegalStateException if its artifact is missing, or the node is closed
    public NodeService get(String name) {
        return find(name.hashCode())
                .orElseThrow(() -> node.status().isClosed()
                        ? RuntimeClosed.refusalOf(node.id())
                        : new IllegalStateException("HYP-CONF-004 the configuration has a section '" + name
                                + "', but its artifact is not on the class path; add dev.hypha:" + name));
    }

    /// Returns a service if its artifact is there, and starts it if necessary.
    Optional<NodeService> find(String name) {
        return find(name.hashCode());
    }

    private Optional<NodeService> find(long id) {
        @Nullable NodeService known = byId.get(id);
        return known != null ? Optional.of(known) : start(id);
    }

    /// Starts the services whose providers also have some type.
    synchronized void startAll(Class<?> type) {
        providers().stream()
                .filter(type::isInstance)
                .forEach(each -> find(each.name().hashCode()));
    }

    private synchronized List<NodeService.Provider> providers() {
        if (providers == null) {
            providers = Services.load(NodeService.Provider.class);
        }
        return providers;
    }

    private synchronized Optional<NodeService> start(long id) {
        for (NodeService.Provider each : providers()) {
            if (each.name().hashCode() == id && !stopped && !byId.containsKey(id)) {
                NodeService service = start(each);
                started.add(service);
                byId.put(id, service);
            }
        }
        return Optional.ofNullable(byId.get(id));
    }

    /// The threads of a service must not inherit the classes of a unit that uses it first.
    private NodeService start(NodeService.Provider provider) {
        Thread thread = Thread.currentThread();
        @Nullable ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(
                before instanceof UnitLoader ? node.classPath().classes() : before);
        try {
            return provider.start(this);
        } catch (LinkageError e) {
            throw OldJackson.explain(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    void leave(Duration timeout) {
        List.copyOf(started).reversed().forEach(each -> each.leave(timeout));
    }

    void stop() {
        synchronized (this) {
            stopped = true;
        }
        started.reversed().forEach(NodeService::stop);
    }

    /// Tells the services that an operator has declared a node gone.
    ///
    /// @param other that node
    /// @return whether one has counted on it
    public boolean declareGone(NodeId other) {
        return started.stream().map(each -> each.declareGone(other)).toList().contains(true);
    }

    // ---- for services

    /// The runtime of the node.
    ///
    /// @return the same one that its calls see
    public DistributedRuntime runtime() {
        return node.runtime();
    }

    /// The settings and the security of the node.
    ///
    /// @return the environment
    public Environment environment() {
        return environment;
    }

    /// Where services put their measurements.
    ///
    /// @return the node's metrics
    public ServiceMetrics metrics() {
        return metrics;
    }

    /// Asks the node's policy, and counts a denial.
    ///
    /// @param permission the permission that is needed
    /// @param caller who needs it
    /// @param function the name that the policy's rules match
    /// @return the message of the denial, or empty if the access is allowed
    public Optional<String> denial(Permission permission, Identity caller, String function) {
        return Optional.ofNullable(node.guard().refusal(permission, Callers.of(List.of(), caller), function))
                .map(Failure::message);
    }

    /// The connected nodes and clients that can exchange messages, whichever side opened the connection.
    ///
    /// @return a snapshot
    public Map<NodeId, PeerInfo> peers() {
        Map<NodeId, PeerInfo> peers = peersWithAbsent();
        peers.keySet()
                .removeIf(each -> pipesByPeer.getOrDefault(each, List.of()).isEmpty());
        return peers;
    }

    Map<NodeId, PeerInfo> peersWithAbsent() {
        Map<NodeId, PeerInfo> peers = new HashMap<>();
        pipes.keySet().forEach(each -> peers.put(each.peer().hello().node(), each.peer()));
        return peers;
    }

    /// Sends a message without waiting. Messages to one node arrive in order, unless a connection closes.
    ///
    /// @param service the name of the service that sends and receives it
    /// @param to the node
    /// @param message not empty; must not be changed afterwards
    /// @return false if there is no connection, or too much is queued; true does not guarantee arrival
    public boolean send(String service, NodeId to, byte[] message) {
        List<MessagePipe> open = pipesByPeer.getOrDefault(to, List.of());
        return !open.isEmpty() && open.getFirst().send(service.hashCode(), message);
    }

    // ---- connections

    void opened(Connection connection) {
        if ((connection.peer().features() & Features.MESSAGES) != 0) {
            pipes.put(connection, new MessagePipe(connection));
            setReachable(connection, true);
        }
    }

    void closed(Connection connection) {
        setReachable(connection, false);
        pipes.remove(connection);
    }

    /// Sets whether services may use a connection. They keep their own times, and do not wait for a grace.
    void setReachable(Connection connection, boolean isReachable) {
        @Nullable MessagePipe pipe = pipes.get(connection);
        if (pipe != null) {
            NodeId peer = connection.peer().hello().node();
            pipesByPeer.merge(
                    peer,
                    isReachable ? List.of(pipe) : List.of(),
                    (some, added) -> Stream.concat(some.stream().filter(each -> !each.equals(pipe)), added.stream())
                            .toList());
            pipesByPeer.remove(peer, List.<MessagePipe>of());
            started.forEach(each -> each.connectionsChanged(peer));
        }
    }

    void received(Connection connection, IncomingFrame frame) {
        @Nullable MessagePipe pipe = pipes.get(connection);
        if (pipe == null) {
            throw new WireException("HYP-WIRE-001 a MESSAGE from a peer that has not offered messages");
        }
        byte @Nullable [] message = pipe.assemble(frame);
        if (message == null) {
            return;
        }
        Optional<NodeService> service = find(frame.id());
        if (service.isPresent()) {
            service.get().received(connection.peer(), message);
        } else if (message.length > 0) {
            pipe.send(frame.id(), new byte[0]);
        }
    }
}
