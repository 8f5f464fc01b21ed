package dev.hypha.testkit.cluster;

import dev.hypha.membership.MembershipOptions;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.NodeReadings.TransportReadings;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportException;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The network between the nodes, with a [Proxy] for each direction of each pair. A node's transport asks it for the
/// proxy of an endpoint, so all bytes go through the proxies, no matter how a node has learned the endpoint.
final class FaultyNetwork implements AutoCloseable {
    /// Ten times as fast as usual: a silent node is suspected after a quarter of a second, and declared dead 0.6
    /// to 1.8 s later.
    static final MembershipOptions TIMES =
            new MembershipOptions(100, 40, 3, 40, 3, 600, 3, 3, 3_000, 100, 3_600_000, 16 * 1024);

    /// Also ten times as fast as usual.
    static final TransportOptions WIRES = TransportOptions.builder()
            .pingAfter(Duration.ofMillis(500))
            .handshakeTimeout(Duration.ofSeconds(2))
            .build();

    private final FaultPlan plan = new FaultPlan();
    private final long seed;
    private final @Nullable Path sockets;
    private final Map<LinkDirection, Proxy> proxies = new ConcurrentHashMap<>();
    private final Map<String, Endpoint> listening = new ConcurrentHashMap<>();
    private final Map<Endpoint, String> nodes = new ConcurrentHashMap<>();
    private final Set<String> hidden = ConcurrentHashMap.newKeySet();

    /// @param seed the seed that determines which segments are lost
    FaultyNetwork(long seed, ClusterTransport kind) throws IOException {
        this.seed = seed;
        this.sockets = kind == ClusterTransport.UNIX ? Files.createTempDirectory("hypha") : null;
    }

    FaultPlan plan() {
        return plan;
    }

    /// An unused endpoint to listen at.
    ///
    /// @param name unique among the Unix sockets
    Endpoint fresh(String name) {
        return sockets == null ? new Endpoint.Tcp("127.0.0.1", 0) : new Endpoint.Unix(sockets.resolve(name));
    }

    /// The endpoint at which a node reaches another one.
    Endpoint way(LinkDirection direction) {
        return proxies.computeIfAbsent(direction, this::proxy).endpoint();
    }

    /// Maps every endpoint of another node that a node may know to the endpoint of its proxy. The known endpoint
    /// may be the real one, which the members send to each other, or already that of the proxy. This covers all
    /// nodes that have ever listened.
    Map<Endpoint, Endpoint> routes(String from, List<String> others) {
        Map<Endpoint, Endpoint> routes = new LinkedHashMap<>();
        for (Endpoint way : waysFrom(from, others)) {
            routes.put(way, way);
        }
        nodes.forEach((listens, node) -> {
            if (!node.equals(from)) {
                routes.put(listens, way(new LinkDirection(from, node)));
            }
        });
        return routes;
    }

    private Proxy proxy(LinkDirection direction) {
        try {
            return new Proxy(
                    plan,
                    seed,
                    direction,
                    () -> reachable(direction.to()),
                    fresh(direction.from() + "-" + direction.to()));
        } catch (IOException e) {
            throw new UncheckedIOException("no proxy " + direction, e);
        }
    }

    private Optional<Endpoint> reachable(String node) {
        return Optional.ofNullable(listening.get(node)).filter(_ -> !hidden.contains(node));
    }

    /// The endpoints at which a node reaches all others.
    List<Endpoint> waysFrom(String node, List<String> others) {
        return others.stream()
                .filter(other -> !other.equals(node))
                .map(other -> way(new LinkDirection(node, other)))
                .toList();
    }

    /// Records the endpoint at which a node listens.
    void up(String node, Endpoint endpoint) {
        nodes.put(endpoint, node);
        listening.put(node, endpoint);
        reopen(node);
    }

    private void reopen(String node) {
        proxies.forEach((direction, proxy) -> {
            if (direction.to().equals(node)) {
                proxy.reopen();
            }
        });
    }

    /// Removes the endpoint of a node, so that connections to it are refused.
    void down(String node) {
        listening.remove(node);
    }

    /// Refuses connections to a node while an action runs, even if the node listens.
    void hideDuring(String node, Runnable action) {
        hidden.add(node);
        try {
            action.run();
        } finally {
            hidden.remove(node);
            reopen(node);
        }
    }

    void reset(LinkDirection direction) {
        for (LinkDirection each : new LinkDirection[] {direction, direction.reversed()}) {
            Proxy proxy = proxies.get(each);
            if (proxy != null) {
                proxy.reset();
            }
        }
    }

    /// Breaks all connections of a node.
    void resetAll(String node) {
        proxies.forEach((direction, proxy) -> {
            if (direction.from().equals(node) || direction.to().equals(node)) {
                proxy.reset();
            }
        });
    }

    /// Creates the factory for the transport of a node on this network.
    Function<SecurityProvider, Transport> transport(String self) {
        return security -> new Routed(self, Transports.open(WIRES, security));
    }

    /// The error for an endpoint that this network does not know yet. Connecting to it directly would bypass the
    /// proxies; a later attempt will succeed.
    static TransportException noWay(Endpoint endpoint) {
        return new TransportException(
                TransportException.Code.UNREACHABLE,
                endpoint.toString(),
                "no node of the test cluster is known to listen there yet",
                null);
    }

    @Override
    public void close() {
        plan.close();
        proxies.values().forEach(Proxy::close);
        if (sockets != null) {
            try (var files = Files.list(sockets)) {
                for (Path file : (Iterable<Path>) files::iterator) {
                    Files.delete(file);
                }
                Files.delete(sockets);
            } catch (IOException e) {
                throw new UncheckedIOException("the sockets in " + sockets + " cannot be deleted", e);
            }
        }
    }

    private final class Routed implements Transport {
        private final String self;
        private final Transport real;

        Routed(String self, Transport real) {
            this.self = self;
            this.real = real;
        }

        @Override
        public Listener listen(Endpoint endpoint, Hello hello, ValueCodec values, FrameHandler.Factory handlers) {
            Listener listener = real.listen(endpoint, hello, values, handlers);
            up(self, listener.endpoint());
            return listener;
        }

        @Override
        public Connection connect(Endpoint endpoint, Hello hello, ValueCodec values, FrameHandler.Factory handlers)
                throws InterruptedException {
            if (handlers.reconnectGrace().isPositive()) {
                plan.closePortsOfDeadNodes();
            }
            return real.connect(way(endpoint), hello, values, handlers);
        }

        private Endpoint way(Endpoint endpoint) {
            String node = nodes.get(endpoint);
            if (node != null) {
                return node.equals(self) ? endpoint : FaultyNetwork.this.way(new LinkDirection(self, node));
            }
            if (proxies.values().stream().anyMatch(proxy -> proxy.endpoint().equals(endpoint))) {
                return endpoint;
            }
            throw noWay(endpoint);
        }

        @Override
        public TransportReadings readings() {
            return real.readings();
        }

        @Override
        public void close() {
            real.close();
        }

        @Override
        public void abort() {
            real.abort();
        }
    }
}
