package dev.hypha.cli.internal.run.worker;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.cluster.FencingPolicy;
import dev.hypha.core.NodeOptions;
import dev.hypha.discovery.Discovery;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsCredentials;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The endpoints of a run's workers, by which its members find each other. A lost worker stays in the list until its
/// successor replaces it, so that calls wait for it. Thread safe.
public final class WorkerList {
    /// How long a call waits while no worker that may run it is there: enough for a host to boot.
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    private final Map<String, String> endpoints = new TreeMap<>();
    private final Map<Discovery, Discovery.Listener> listeners = new HashMap<>();

    /// Describes a worker or a client that follows this list. No worker is fenced, because there is only one program.
    public ClusterRuntimeBuilder newMember(TlsCredentials credentials) {
        return ClusterRuntime.builder()
                .security(MutualTls.of(credentials))
                .discovery(Follower::new)
                .fencing(FencingPolicy.OFF)
                .options(NodeOptions.DEFAULT.withPlacementTimeout(OUTAGE_MAX));
    }

    public synchronized void put(String worker, String endpoint) {
        if (!endpoint.equals(endpoints.put(worker, endpoint))) {
            listeners.values().forEach(this::tell);
        }
    }

    /// The list as one line, for [#read] in another process.
    public synchronized String line() {
        return endpoints.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" "));
    }

    void read(String line) {
        Stream.of(line.split(" "))
                .map(each -> each.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> put(parts[0], parts[1]));
    }

    private void tell(Discovery.Listener listener) {
        listener.found(endpoints.entrySet().stream()
                .map(each ->
                        new Discovery.Candidate(each.getValue(), Optional.of(new NodeId(each.getKey())), "hypha run"))
                .collect(Collectors.toSet()));
    }

    private final class Follower implements Discovery {
        @Override
        public void start(Discovery.Self self, Discovery.Listener listener) {
            synchronized (WorkerList.this) {
                listeners.put(this, listener);
                tell(listener);
            }
        }

        @Override
        public void close() {
            synchronized (WorkerList.this) {
                listeners.remove(this);
            }
        }
    }
}
