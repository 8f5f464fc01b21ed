package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.inspection.MeasuredCodec;
import dev.hypha.core.internal.scheduling.Obstacle;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The readings of one node.
final class NodeGauges implements NodeReadings {
    private final NodeParts node;
    private final NodeSpec spec;
    private volatile boolean starting;

    NodeGauges(NodeParts node, NodeSpec spec) {
        this.node = node;
        this.spec = spec;
    }

    @Override
    public NodeId node() {
        return node.id();
    }

    @Override
    public String cluster() {
        return spec.identity().cluster();
    }

    @Override
    public NodeInfo.State state() {
        NodeInfo.State state = node.self().state();
        return starting && state == NodeInfo.State.ACTIVE ? NodeInfo.State.CONNECTING : state;
    }

    void starting(boolean still) {
        starting = still;
    }

    @Override
    public boolean runsCalls() {
        return spec.identity().runsCalls();
    }

    @Override
    public boolean fenced() {
        return node.fencing().isRaised();
    }

    @Override
    public boolean refused() {
        return node.peers().turnAway();
    }

    @Override
    public int running() {
        return node.executions().queue().slots().taken();
    }

    @Override
    public int queued() {
        return node.executions().queue().waiting();
    }

    @Override
    public int concurrency() {
        return spec.options().concurrency();
    }

    @Override
    public int processors() {
        return runsCalls() ? node.executions().processors().count() : 0;
    }

    @Override
    public int computing() {
        return node.executions().processors().computing();
    }

    @Override
    public int waitingForProcessor() {
        return node.executions().queue().waitingFor(Obstacle.PROCESSOR);
    }

    @Override
    public Duration waitingWork() {
        return node.dispatcher().unsent().waitingWork();
    }

    @Override
    public Map<String, Long> abandoned() {
        return node.executions().processors().abandoned().stream()
                .collect(Collectors.groupingBy(each -> each.function().name(), TreeMap::new, Collectors.counting()));
    }

    @Override
    public List<Limit> limits() {
        return node.executions().queue().read(queue -> queue.limits().readings());
    }

    @Override
    public boolean stuck() {
        return node.executions().processors().isStuck();
    }

    @Override
    public List<NodeInfo> nodes() {
        return node.peers().nodes();
    }

    @Override
    public TransportReadings transport() {
        return spec.transport().readings();
    }

    @Override
    public CodecReadings codec() {
        return node.values() instanceof MeasuredCodec measured ? measured.readings() : CodecReadings.NONE;
    }

    @Override
    public Optional<Instant> certificateExpiry() {
        return node.certificateExpiry();
    }

    @Override
    public ServiceMetrics services() {
        return node.services().metrics();
    }

    @Override
    public String toString() {
        return "readings of node " + node.id();
    }
}
