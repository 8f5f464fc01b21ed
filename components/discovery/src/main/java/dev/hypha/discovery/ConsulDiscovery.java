package dev.hypha.discovery;

import dev.hypha.transport.Backoff;
import dev.hypha.transport.Endpoint;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Finds nodes with a Consul agent, over its HTTP API (https://developer.hashicorp.com/consul/api-docs).
///
/// Each endpoint is registered as an instance of one service, with the cluster and the node's name as metadata and a
/// TTL check, which the node renews three times within the TTL. If it does not renew the check, the instance is no
/// longer found after the TTL, and Consul removes it a minute later. Instances are watched by blocking queries, so
/// changes are detected immediately. Nodes of other clusters are ignored. Closing removes the registration.
public final class ConsulDiscovery extends StartedOnce {
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(30);
    private static final String ANNOUNCE = " announce";

    private final ConsulClient consul;
    private final String service;
    private final Duration timeToLive;
    private final Duration backoffFirst;
    private final String source;
    private final Set<String> registered = new HashSet<>();
    private volatile @Nullable Thread announcing;

    private ConsulDiscovery(Builder builder) {
        source = "consul:" + builder.agent + "/" + builder.service;
        consul = new ConsulClient(source, builder.agent, builder.token, builder.datacenter, builder.wait);
        service = builder.service;
        timeToLive = builder.timeToLive;
        backoffFirst = builder.backoffFirst;
    }

    /// Begins the configuration for an agent.
    ///
    /// @param agent `http` or `https`, host and port
    /// @param service the service's name: letters, digits, `-` and `_`, at most 63
    /// @return a builder with further options
    public static Builder at(URI agent, String service) {
        return new Builder(agent, service);
    }

    @Override
    void begin(Self self, Reports reports) {
        ConsulWatch watch = new ConsulWatch(consul, service);
        Activity.Round look = () -> {
            Optional<List<Announced>> news = watch.next();
            news.ifPresent(all -> Announced.prepare(all, self, source, reports));
            reports.tell();
            return watch.pause();
        };
        run(source, look, backoff(), reports);
        List<Endpoint.Tcp> endpoints = Announced.reachable(self);
        if (!endpoints.isEmpty()) {
            run(source + ANNOUNCE, () -> announce(self, endpoints), backoff(), reports);
        }
    }

    private Backoff backoff() {
        return new Backoff(backoffFirst, BACKOFF_MAX, RandomGenerator.getDefault());
    }

    /// Registers endpoints that are not registered yet, and renews the checks of the others. An agent that has lost
    /// its state no longer knows the registrations.
    private Duration announce(Self self, List<Endpoint.Tcp> endpoints)
            throws DiscoveryFailedException, InterruptedException {
        announcing = Thread.currentThread();
        for (Endpoint.Tcp endpoint : endpoints) {
            String id = id(self, endpoint);
            boolean known;
            synchronized (registered) {
                known = registered.contains(id);
            }
            if (!known || !consul.pass(id)) {
                // Noted before the request, because an interrupted request may have succeeded.
                synchronized (registered) {
                    registered.add(id);
                }
                try {
                    consul.register(registration(self, endpoint, id));
                } catch (DiscoveryFailedException e) {
                    synchronized (registered) {
                        registered.remove(id);
                    }
                    throw e;
                }
            }
        }
        return timeToLive.dividedBy(3);
    }

    private String registration(Self self, Endpoint.Tcp endpoint, String id) {
        // Without an address Consul returns the one of the agent's machine.
        String address =
                Announced.isWildcard(endpoint.host()) ? "" : "\"Address\":" + ConsulJson.quote(endpoint.host()) + ",";
        return "{\"ID\":" + ConsulJson.quote(id) + ",\"Name\":" + ConsulJson.quote(service) + "," + address
                + "\"Port\":"
                + endpoint.port() + ",\"Meta\":{\"cluster\":" + ConsulJson.quote(self.cluster()) + ",\"node\":"
                + ConsulJson.quote(self.node().name()) + "},\"Check\":{\"TTL\":\"" + timeToLive.toMillis()
                + "ms\",\"Status\":\"passing\",\"DeregisterCriticalServiceAfter\":\"1m\"}}";
    }

    /// Returns the id of an instance. It is the same after a restart, so that the new registration replaces the old
    /// one, and it is valid in a URL's path.
    private static String id(Self self, Endpoint.Tcp endpoint) {
        byte[] rest = (self.cluster() + ' ' + endpoint).getBytes(StandardCharsets.UTF_8);
        return "hypha-" + self.node().name() + "-" + HexFormat.of().formatHex(rest);
    }

    /// Removes the registrations on this thread, after the thread that registers has ended. If the agent cannot be
    /// reached, this gives up, and the check expires.
    @Override
    void end() {
        try {
            Thread other = announcing;
            if (other != null && !other.equals(Thread.currentThread())) {
                other.join();
            }
            synchronized (registered) {
                for (String id : registered) {
                    consul.deregister(id);
                }
            }
        } catch (DiscoveryFailedException _) {
            // The check expires.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            consul.close();
        }
    }

    @Override
    public String toString() {
        return source;
    }

    /// The options of the discovery. For one thread; can be used several times.
    public static final class Builder {
        private final URI agent;
        private final String service;
        private Supplier<Optional<String>> token = Optional::empty;
        private Optional<String> datacenter = Optional.empty();
        private Duration timeToLive = Duration.ofSeconds(15);
        private Duration wait = Duration.ofMinutes(1);
        private Duration backoffFirst = Duration.ofMillis(500);

        private Builder(URI agent, String service) {
            String scheme = agent.getScheme();
            if (!("http".equals(scheme) || "https".equals(scheme)) || agent.getHost() == null) {
                throw new IllegalArgumentException("'" + agent + "' is not http://host:port");
            }
            if (!service.matches("[A-Za-z0-9_-]{1,63}")) {
                throw new IllegalArgumentException(
                        "'" + service + "' is no service name: 1 to 63 of the characters a-z A-Z 0-9 _ -");
            }
            this.agent = URI.create(scheme + "://" + agent.getRawAuthority());
            this.service = service;
        }

        /// Sends an ACL token. It is read again for each request, so that it can be rotated.
        ///
        /// @param secret returns the token; called on threads of the discovery
        /// @return this
        public Builder token(Supplier<Optional<String>> secret) {
            this.token = secret;
            return this;
        }

        /// Finds the nodes of another datacenter than the agent's. The node is always announced to the agent
        /// itself.
        ///
        /// @param name the name of the datacenter
        /// @return this
        public Builder datacenter(String name) {
            this.datacenter = Optional.of(name);
            return this;
        }

        /// Sets how long a node is still found after it has stopped renewing its check. The default is 15
        /// seconds.
        ///
        /// @param time at least a second
        /// @return this
        public Builder timeToLive(Duration time) {
            if (time.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("the TTL must be at least one second, was " + time);
            }
            this.timeToLive = time;
            return this;
        }

        /// Sets how long a query waits for a change. The default is one minute.
        ///
        /// @param longest up to ten minutes, which is Consul's limit
        /// @return this
        public Builder queryWait(Duration longest) {
            if (!longest.isPositive() || longest.compareTo(Duration.ofMinutes(10)) > 0) {
                throw new IllegalArgumentException("the wait must be up to 10 minutes, was " + longest);
            }
            this.wait = longest;
            return this;
        }

        /// Sets the wait after a first failure. The default is half a second.
        ///
        /// @param first up to 30 seconds
        /// @return this
        public Builder backoff(Duration first) {
            var _ = new Backoff(first, BACKOFF_MAX, RandomGenerator.getDefault());
            this.backoffFirst = first;
            return this;
        }

        /// Creates the discovery, without starting it.
        ///
        /// @return a new object for each call
        public ConsulDiscovery build() {
            return new ConsulDiscovery(this);
        }
    }
}
