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
    private final NodeParts parts;
    private final NodeSpec spec;
    private volatile boolean starting;

    NodeGauges(NodeParts parts, NodeSpec spec) {
        this.parts = parts;
        this.spec = spec;
    }

    @Override
    public NodeId node() {
        return parts.base().id();
    }

    @Override
    public String cluster() {
        return spec.identity().cluster();
    }

    @Override
    public NodeInfo.State state() {
        NodeInfo.State state = parts.base().self().state();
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
        return parts.base().status().isFenced();
    }

    @Override
    public boolean refused() {
        return parts.peers().turnAway();
    }

    @Override
    public int running() {
        return parts.executions().queue().slots().taken();
    }

    @Override
    public int queued() {
        return parts.executions().queue().waiting();
    }

    @Override
    public int concurrency() {
        return spec.options().concurrency();
    }

    @Override
    public int processors() {
        return runsCalls() ? parts.executions().processors().count() : 0;
    }

    @Override
    public int computing() {
        return parts.executions().processors().computing();
    }

    @Override
    public int waitingForProcessor() {
        return parts.executions().queue().waitingFor(Obstacle.PROCESSOR);
    }

    @Override
    public Duration waitingWork() {
        return parts.unsent().waitingWork();
    }

    @Override
    public Map<String, Long> abandoned() {
        return parts.executions().processors().abandoned().stream()
                .collect(Collectors.groupingBy(each -> each.function().name(), TreeMap::new, Collectors.counting()));
    }

    @Override
    public List<Limit> limits() {
        return parts.executions().queue().read(queue -> queue.limits.readings());
    }

    @Override
    public boolean stuck() {
        return parts.executions().processors().isStuck();
    }

    @Override
    public List<NodeInfo> nodes() {
        return parts.peers().nodes();
    }

    @Override
    public TransportReadings transport() {
        return spec.transport().readings();
    }

    @Override
    public List<PeerReadings> peers() {
        return parts.base().events().peerTotals().read(new OpenConnections(parts).all(), System.nanoTime());
    }

    @Override
    public CodecReadings codec() {
        return parts.base().values() instanceof MeasuredCodec measured ? measured.readings() : CodecReadings.NONE;
    }

    @Override
    public Optional<Instant> certificateExpiry() {
        return parts.base().certificateExpiry();
    }

    @Override
    public ServiceMetrics services() {
        return parts.base().services().metrics();
    }

    @Override
    public String toString() {
        return "readings of node " + parts.base().id();
    }
}
