package dev.hypha.cli.internal.run.worker;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.cluster.FencingPolicy;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.discovery.Discovery;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints of a run's workers, by which its members find each other. A lost worker stays in the list until its
/// successor replaces it, so that calls wait for it. Thread safe.
public final class WorkerList {
    /// How long a call waits while no worker that may run it is there: enough for a host to boot.
    public static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    private static final String COORDINATION = "HYPHA_COORDINATION_ALGORITHM";

    /// One worker.
    ///
    /// @param advertised where the user's machine would reach it
    /// @param inner where its own network does
    public record Entry(String name, Endpoint.Tcp advertised, Endpoint.Tcp inner) {}

    /// @param version that of the list when the others last had to be told of this worker
    private record Listed(Entry entry, Route route, long version) {}

    private final Map<String, Listed> workers = new TreeMap<>();
    private final Map<Discovery, Runnable> followers = new HashMap<>();
    private long version;

    /// Describes a worker or a client that follows this list. No worker is fenced, because there is only one program.
    ///
    /// @param isOnHosts whether the workers are on other machines than the program
    /// @param outageMax how long its calls wait for a worker
    public ClusterRuntimeBuilder newMember(TlsCredentials credentials, boolean isOnHosts, Duration outageMax) {
        ClusterRuntimeBuilder member = ClusterRuntime.builder()
                .security(MutualTls.of(credentials))
                .discovery(Follower::new)
                .fencing(FencingPolicy.OFF)
                .options(NodeOptions.DEFAULT.withPlacementTimeout(outageMax));
        // A program that names a store for its locks must not get them from its memory.
        if (Set.of("", "none", "single")
                .contains(System.getenv().getOrDefault(COORDINATION, "").strip())) {
            member.coordination(Map.of("algorithm", CoordinationPlaces.IN_PROGRAM));
        }
        return isOnHosts
                ? member.connectOnDemand()
                        .transport(security -> new RoutedTransport(
                                Transports.open(TransportOptions.DEFAULTS, security), this::routeTo))
                : member;
    }

    private synchronized Optional<Route> routeTo(Endpoint advertised) {
        return workers.values().stream()
                .filter(each -> each.entry.advertised().equals(advertised))
                .map(Listed::route)
                .findAny();
    }

    /// Adds a worker, or replaces its predecessor.
    public synchronized void put(Entry worker, Route route) {
        add(worker, route);
        followers.values().forEach(Runnable::run);
    }

    private void add(Entry worker, Route route) {
        version++;
        @Nullable Listed before = workers.put(worker.name(), new Listed(worker, route, version));
        Endpoint.Tcp freed = before == null ? worker.inner() : before.entry.inner();
        workers.replaceAll((_, each) ->
                each.entry.inner().equals(worker.inner()) || each.entry.inner().equals(freed)
                        ? new Listed(each.entry, each.route, version)
                        : each);
    }

    /// Returns what tells one worker of this list.
    public Changes changes() {
        return new Changes();
    }

    /// Gives each change once, so that what an idle worker receives does not grow with the run. Thread safe.
    public final class Changes {
        private long sent;

        private Changes() {}

        /// A line for [#read] in another process, which is empty if nothing has changed.
        public String next() {
            synchronized (WorkerList.this) {
                String line = sent == version ? "" : lineSince(sent);
                sent = version;
                return line;
            }
        }

        /// Lets the next line have the whole list.
        public void beginAnew() {
            synchronized (WorkerList.this) {
                sent = 0;
            }
        }
    }

    /// An inner endpoint that hosts of two networks have in common would lead to the wrong one.
    private String lineSince(long sent) {
        Map<Endpoint.Tcp, Long> uses = workers.values().stream()
                .collect(Collectors.groupingBy(each -> each.entry.inner(), Collectors.counting()));
        return workers.values().stream()
                .filter(each -> each.version > sent)
                .map(Listed::entry)
                .map(each -> each.name() + "=" + each.advertised() + "="
                        + (uses.getOrDefault(each.inner(), 0L) > 1 ? each.advertised() : each.inner()))
                .collect(Collectors.joining(" "));
    }

    /// The endpoints of all workers but one, in their own network.
    synchronized List<Endpoint.Tcp> innerEndpointsBut(String worker) {
        return workers.values().stream()
                .map(Listed::entry)
                .filter(each -> !each.name().equals(worker))
                .map(Entry::inner)
                .toList();
    }

    /// Takes a line of [Changes].
    public synchronized void read(String line, Function<Entry, Route> routes) {
        long before = version;
        Stream.of(line.split(" "))
                .map(each -> each.split("=", 3))
                .filter(parts -> parts.length == 3)
                .map(parts -> new Entry(parts[0], tcp(parts[1]), tcp(parts[2])))
                .filter(each -> !workers.containsKey(each.name())
                        || !workers.get(each.name()).entry.equals(each))
                .forEach(each -> add(each, routes.apply(each)));
        if (version != before) {
            followers.values().forEach(Runnable::run);
        }
    }

    private static Endpoint.Tcp tcp(String text) {
        return (Endpoint.Tcp) Endpoint.parse(text);
    }

    private final class Follower implements Discovery {
        @Override
        public void start(Discovery.Self self, Discovery.Listener listener) {
            Runnable tell = () -> listener.found(workers.values().stream()
                    .map(Listed::entry)
                    .filter(each -> !each.name().equals(self.node().name()))
                    .map(each -> new Discovery.Candidate(
                            each.advertised().toString(), Optional.of(new NodeId(each.name())), "hypha run"))
                    .collect(Collectors.toSet()));
            synchronized (WorkerList.this) {
                followers.put(this, tell);
                tell.run();
            }
        }

        @Override
        public void close() {
            synchronized (WorkerList.this) {
                followers.remove(this);
            }
        }
    }
}
