package dev.hypha.cli.internal.run.workers;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the workers of this machine that have stopped answering. No link to them can break, so waiting for the grace
/// would only delay their calls. Used by one thread.
final class SilentWorkers {
    static final Duration PERIOD = Duration.ofSeconds(1);

    /// Counted, not timed: after a breakpoint in the program, all workers seem silent until they are heard again.
    private static final int ROUNDS = 4;

    private Map<String, Integer> roundsByName = Map.of();

    /// Looks once, and returns those that each client has been doing without for some rounds.
    Set<String> look(List<ClusterRuntime> clients) {
        Set<NodeId> known = new HashSet<>();
        Set<NodeId> answering = new HashSet<>();
        for (ClusterRuntime each : clients) {
            NodeBridge client = NodeBridge.of(each);
            known.addAll(client.peersWithAbsent().keySet());
            answering.addAll(client.peers().keySet());
        }
        known.removeAll(answering);
        Map<String, Integer> before = roundsByName;
        roundsByName =
                known.stream().collect(Collectors.toMap(NodeId::name, each -> before.getOrDefault(each.name(), 0) + 1));
        return roundsByName.entrySet().stream()
                .filter(each -> each.getValue() == ROUNDS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
