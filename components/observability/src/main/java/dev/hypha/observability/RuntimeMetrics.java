package dev.hypha.observability;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import io.opentelemetry.api.common.AttributeKey;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Counts the activity of nodes, and reports the counts to a [MetricsProvider]: all of [HyphaMetrics].
///
/// ```java
/// RuntimeMetrics metrics = RuntimeMetrics.of(new OpenTelemetryMetrics(openTelemetry));
/// try (LocalRuntime runtime = LocalRuntime.builder().listener(metrics).start()) {
///     ...
/// }
/// ```
///
/// Counting costs a call some tens of nanoseconds and allocates nothing. Each node counts a limited number of
/// functions separately; further functions are counted together as [HyphaAttributes#OTHER]. One instance may listen
/// to several runtimes, if no two of their nodes have the same name. When a node stops, its counts are kept; values
/// that can only be read from a running node are not.
public final class RuntimeMetrics implements RuntimeListener, AutoCloseable {
    /// The default number of functions that a node counts separately.
    public static final int FUNCTIONS_MAX = 200;

    /// The size of the cache, a power of two.
    private static final int RECENT = 256;

    private final MetricsProvider provider;
    private final int functionsMax;
    private final InstantSource clock;
    private final NodeMeters.Histograms histograms;
    private final Map<String, MetricsProvider.Histogram> serviceHistograms = new HashMap<>();
    private final Map<NodeId, NodeMeters> nodes = new ConcurrentHashMap<>();
    /// A cache of meters, indexed by the hash codes of node and function. It saves most calls the search in two maps.
    /// Threads may overwrite each other's entries.
    private final @Nullable Recent[] recent = new Recent[RECENT];

    private record Recent(NodeId node, String function, FunctionMeters meters) {}

    private RuntimeMetrics(MetricsProvider provider, int functionsMax, InstantSource clock) {
        this.provider = provider;
        this.functionsMax = functionsMax;
        this.clock = clock;
        this.histograms = new NodeMeters.Histograms(
                provider.histogram(HyphaMetrics.QUEUE_DURATION),
                provider.histogram(HyphaMetrics.RUN_DURATION),
                provider.histogram(HyphaMetrics.PROBE_DURATION),
                provider.histogram(HyphaMetrics.HANDSHAKE_DURATION));
        registerCalls();
        registerNode();
        registerTransport();
        HyphaMetrics.ofServices().forEach(this::registerOfService);
    }

    /// Creates a listener that reports to a provider.
    ///
    /// @param provider receives the counts; closed with this listener
    /// @return a listener for the builder of a runtime
    public static RuntimeMetrics of(MetricsProvider provider) {
        return of(provider, FUNCTIONS_MAX);
    }

    /// Creates a listener that reports to a provider, with another limit.
    ///
    /// @param provider receives the counts; closed with this listener
    /// @param functionsMax the number of functions that a node counts separately, at least 1
    /// @return a listener for the builder of a runtime
    public static RuntimeMetrics of(MetricsProvider provider, int functionsMax) {
        if (functionsMax < 1) {
            throw new IllegalArgumentException("functionsMax must be at least 1, was " + functionsMax);
        }
        return new RuntimeMetrics(provider, functionsMax, InstantSource.system());
    }

    // ---- what is registered

    private void registerCalls() {
        registerCounted(HyphaMetrics.CALLS_SPAWNED, FunctionMeters::readSpawned);
        registerCounted(HyphaMetrics.CALLS_ACTIVE, FunctionMeters::readActive);
        registerCounted(HyphaMetrics.CALLS_ENDED, FunctionMeters::readEnded);
        registerCounted(HyphaMetrics.CALLS_RETRIED, FunctionMeters::readRetried);
        registerCounted(HyphaMetrics.CALLS_MIGRATED, FunctionMeters::readMigrated);
        registerCounted(HyphaMetrics.CALLS_REFUSED, FunctionMeters::readRefusedElsewhere);
        registerCounted(HyphaMetrics.TASKS_ARRIVED, FunctionMeters::readArrived);
        registerCounted(HyphaMetrics.TASKS_STARTED, FunctionMeters::readStarted);
        registerCounted(HyphaMetrics.TASKS_ENDED, FunctionMeters::readExecuted);
        registerCounted(HyphaMetrics.TASKS_REFUSED, FunctionMeters::readRefusedHere);
        register(HyphaMetrics.CHECKPOINTS, NodeMeters::readCheckpoints);
        register(HyphaMetrics.CHECKPOINT_BYTES, NodeMeters::readCheckpointBytes);
        registerRead(HyphaMetrics.TASKS_ACTIVE, NodeReadings::running);
        registerRead(HyphaMetrics.TASKS_QUEUED, NodeReadings::queued);
        registerRead(HyphaMetrics.TASKS_COMPUTING, NodeReadings::computing);
        registerRead(HyphaMetrics.TASKS_ABANDONED, HyphaAttributes.FUNCTION, NodeReadings::abandoned);
        register(HyphaMetrics.FUNCTION_LIMIT, NodeMeters::readLimits);
        registerRead(HyphaMetrics.PROCESSORS, NodeReadings::processors);
        registerRead(HyphaMetrics.WAITING_TASKS, NodeReadings::waitingForProcessor);
        registerRead(
                HyphaMetrics.WAITING_WORK, readings -> readings.waitingWork().toMillis() / 1e3);
        registerRead(HyphaMetrics.TASK_LIMIT, NodeReadings::concurrency);
    }

    private void registerNode() {
        registerRead(HyphaMetrics.NODE_READY, readings -> NodeMeters.isReady(readings) ? 1 : 0);
        registerRead(HyphaMetrics.NODE_STUCK, readings -> readings.stuck() ? 1 : 0);
        registerRead(HyphaMetrics.NODE_FENCED, readings -> readings.fenced() ? 1 : 0);
        registerRead(HyphaMetrics.NODES, HyphaAttributes.NODE_STATE, NodeMeters::byState);
        register(HyphaMetrics.CHANGES, NodeMeters::readChanges);
        register(HyphaMetrics.SUSPICIONS, NodeMeters::readSuspicions);
        register(HyphaMetrics.FALSE_SUSPICIONS, NodeMeters::readRefuted);
        register(HyphaMetrics.DENIALS, NodeMeters::readDenials);
        register(HyphaMetrics.CERTIFICATE_REMAINING, NodeMeters::readCertificate);
        registerRead(
                HyphaMetrics.PEERS_REFUSED,
                HyphaAttributes.ERROR_TYPE,
                it -> it.transport().refusals());
    }

    private void registerOfService(Metric metric) {
        if (metric.kind() == Metric.Kind.HISTOGRAM) {
            serviceHistograms.put(metric.name(), provider.histogram(metric));
        } else {
            register(metric, (node, values) -> node.readService(metric, values));
        }
    }

    private void registerTransport() {
        registerRead(HyphaMetrics.CONNECTIONS, it -> it.transport().connections());
        register(HyphaMetrics.CONNECTIONS_OPENED, NodeMeters::readOpenings);
        register(HyphaMetrics.CONNECTIONS_CLOSED, NodeMeters::readConnectionsClosed);
        register(HyphaMetrics.CONNECTIONS_FAILED, NodeMeters::readFailures);
        registerRead(
                HyphaMetrics.TRANSPORT_IO,
                HyphaAttributes.DIRECTION,
                it -> Map.of(
                        "transmit", it.transport().bytesSent(),
                        "receive", it.transport().bytesReceived()));
        register(HyphaMetrics.PEER_IO, NodeMeters::readPeerBytes);
        registerByPeer(HyphaMetrics.PEER_ROUND_TRIP, peer -> peer.roundTrip().map(time -> time.toNanos() / 1e9));
        registerByPeer(HyphaMetrics.PEER_RESUMPTIONS, peer -> Optional.of(peer.resumptions()));
        registerByPeer(HyphaMetrics.PEER_INTERRUPTED, peer -> Optional.of(peer.interrupted()));
        registerRead(
                HyphaMetrics.FRAMES,
                HyphaAttributes.DIRECTION,
                it -> Map.of(
                        "transmit", it.transport().framesSent(),
                        "receive", it.transport().framesReceived()));
        registerRead(HyphaMetrics.FLUSHES, HyphaAttributes.BATCH_SIZE, NodeMeters::batches);
        registerRead(HyphaMetrics.CREDIT_STALLS, it -> it.transport().creditStalls());
        registerRead(
                HyphaMetrics.CODEC_IO,
                HyphaAttributes.CODEC_OPERATION,
                it -> Map.of(
                        "encode",
                        it.codec().bytesWritten(),
                        "decode",
                        it.codec().bytesRead()));
        registerRead(
                HyphaMetrics.CODEC_TIME,
                HyphaAttributes.CODEC_OPERATION,
                it -> Map.of(
                        "encode",
                        it.codec().writeNanos() / 1e9,
                        "decode",
                        it.codec().readNanos() / 1e9));
    }

    private void registerCounted(Metric metric, BiConsumer<FunctionMeters, MetricsProvider.Values> reading) {
        register(metric, (node, values) -> node.readFunctions(reading, values));
    }

    private void register(Metric metric, BiConsumer<NodeMeters, MetricsProvider.Values> reading) {
        provider.register(metric, values -> nodes.values().forEach(node -> reading.accept(node, values)));
    }

    private void registerRead(Metric metric, Function<NodeReadings, ? extends Number> what) {
        register(metric, (node, values) -> node.read(what, values));
    }

    private void registerRead(
            Metric metric, AttributeKey<String> key, Function<NodeReadings, Map<String, ? extends Number>> what) {
        register(metric, (node, values) -> node.read(key, what, values));
    }

    private void registerByPeer(Metric metric, Function<NodeReadings.PeerReadings, Optional<Number>> what) {
        registerRead(metric, HyphaAttributes.PEER, node -> {
            Map<String, Number> values = new HashMap<>();
            node.peers().forEach(each -> what.apply(each).ifPresent(value -> values.put(each.peer(), value)));
            return values;
        });
    }

    // ---- listening

    @Override
    public void nodeStarted(NodeReadings node) {
        meters(node.node()).readings(node);
        serviceHistograms.forEach((name, histogram) ->
                node.services().listen(name, meters(node.node()).recorder(histogram)));
    }

    @Override
    public void nodeStopped(NodeReadings node) {
        meters(node.node()).readings(null);
    }

    @Override
    public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
        return meters(node, call.call().function().name()).spawned();
    }

    @Override
    public ExecutionListener callArrived(
            FunctionDescriptor<?, ?> function, TaskContext context, Optional<TraceContext> caller) {
        return meters(context.node(), function.name()).arrived();
    }

    @Override
    public void occurred(RuntimeEvent event) {
        meters(event.node()).occurred(event);
    }

    private FunctionMeters meters(NodeId node, String function) {
        int index = (node.hashCode() + function.hashCode()) & (recent.length - 1);
        @Nullable Recent known = recent[index];
        if (known != null && known.function.equals(function) && known.node.equals(node)) {
            return known.meters;
        }
        FunctionMeters meters = meters(node).function(function);
        recent[index] = new Recent(node, function, meters);
        return meters;
    }

    private NodeMeters meters(NodeId node) {
        @Nullable NodeMeters known = nodes.get(node);
        return known != null
                ? known
                : nodes.computeIfAbsent(node, id -> new NodeMeters(id, functionsMax, histograms, clock));
    }

    /// Closes the provider; later counts are not reported.
    @Override
    public void close() {
        provider.close();
    }
}
