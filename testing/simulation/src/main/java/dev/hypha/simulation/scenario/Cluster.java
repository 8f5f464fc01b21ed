package dev.hypha.simulation.scenario;

import dev.hypha.ClusterEvent;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.Peers;
import dev.hypha.simulation.standins.Machine;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.internal.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The workers `a`, `b`, ... and the client of one seed.
final class Cluster {
    static final String CLIENT = "client";

    /// Enough for all calls of a seed, one after the other.
    static final Duration PATIENCE = Duration.ofSeconds(150);

    final Shape shape;
    final SimulatedNetwork network;
    private final Journal journal;
    private final List<String> workers;
    private final List<NodeProcess> processes = new ArrayList<>();

    Cluster(Shape shape, Journal journal) {
        this.shape = shape;
        this.journal = journal;
        this.network = new SimulatedNetwork(shape.delayMax(), shape.socketBytes());
        this.workers = List.of("a", "b", "c").subList(0, shape.workers());
    }

    void startAll() throws InterruptedException {
        Machine.heapBytes(shape.heapBytes());
        if (shape.mayRefuse()) {
            workers.forEach(each -> journal.incidents.add(each, Trouble.FULL_NODE));
        }
        workers.forEach(this::start);
        start(CLIENT);
        for (NodeProcess each : processes) {
            if (!each.node.peers().awaitConnected(PATIENCE)) {
                throw new IllegalStateException(
                        each.name + " does not connect: " + each.node.peers().disconnected());
            }
        }
    }

    void start(String name) {
        NodeProcess process =
                NodeProcess.within(name, () -> new NodeProcess(name, !name.equals(CLIENT), shape, network));
        processes.add(process);
        Set<Endpoint> peers = new HashSet<>();
        workers.stream()
                .filter(each -> !each.equals(process.node.id().name()))
                .forEach(each -> peers.add(new Endpoint.Memory(each)));
        process.connect(peers, shape.realMembership() ? this::noteVerdict : null);
    }

    private void noteVerdict(ClusterEvent event) {
        if (event instanceof ClusterEvent.StateChanged(var _, var node, var _)) {
            switch (node.state()) {
                case SUSPECT -> journal.incidents.add(node.id().name(), Trouble.CHANGED_WORKERS);
                case DEAD -> journal.incidents.add(node.id().name(), Trouble.BROKEN_CONNECTION);
                default -> {}
            }
        }
    }

    /// Returns the processes that were neither killed nor asked to leave.
    List<NodeProcess> up() {
        return processes.stream().filter(NodeProcess::isUp).toList();
    }

    boolean hasAllProcesses() {
        return processes.stream().allMatch(NodeProcess::isUp);
    }

    List<NodeProcess> workersUp() {
        return up().stream().filter(each -> !each.name.equals(CLIENT)).toList();
    }

    /// Whether there are workers, all nodes agree on them, and no connection is half open.
    boolean isWhole() {
        Set<NodeId> alive = workersUp().stream().map(each -> each.node.id()).collect(Collectors.toSet());
        return !alive.isEmpty()
                && up().stream()
                        .allMatch(each -> activeWorkers(each).equals(alive)
                                && !each.transport.waitsForSocket()
                                && each.transport.links().stream()
                                        .allMatch(link ->
                                                link.isOpen() && link.peer().isOpen()));
    }

    private static Set<NodeId> activeWorkers(NodeProcess seenBy) {
        return seenBy.node.nodes().stream()
                .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                .map(NodeInfo::id)
                .collect(Collectors.toSet());
    }

    /// Does what membership would do on all other nodes, unless they have the real one.
    void tellOthers(NodeId about, Consumer<Peers> news) {
        for (NodeProcess each : List.copyOf(processes)) {
            if (!shape.realMembership()
                    && !each.node.id().equals(about)
                    && each.node.self().state() != NodeInfo.State.LEFT) {
                each.act(node -> news.accept(node.peers()));
            }
        }
    }
}
