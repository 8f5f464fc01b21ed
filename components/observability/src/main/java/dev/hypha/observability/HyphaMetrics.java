package dev.hypha.observability;

import static dev.hypha.observability.HyphaAttributes.ANSWERED;
import static dev.hypha.observability.HyphaAttributes.BATCH_SIZE;
import static dev.hypha.observability.HyphaAttributes.CHANGE;
import static dev.hypha.observability.HyphaAttributes.CODEC_OPERATION;
import static dev.hypha.observability.HyphaAttributes.DIRECTION;
import static dev.hypha.observability.HyphaAttributes.ERROR_TYPE;
import static dev.hypha.observability.HyphaAttributes.FUNCTION;
import static dev.hypha.observability.HyphaAttributes.NODE;
import static dev.hypha.observability.HyphaAttributes.NODE_STATE;
import static dev.hypha.observability.HyphaAttributes.OPENING;
import static dev.hypha.observability.HyphaAttributes.OUTCOME;
import static dev.hypha.observability.HyphaAttributes.PEER;
import static dev.hypha.observability.HyphaAttributes.RULE;
import static dev.hypha.observability.Metric.Kind.COUNTER;
import static dev.hypha.observability.Metric.Kind.GAUGE;
import static dev.hypha.observability.Metric.Kind.HISTOGRAM;
import static dev.hypha.observability.Metric.Kind.UP_DOWN_COUNTER;

import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Libraries;
import io.opentelemetry.api.common.AttributeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// All metrics of nodes; each has a description. `docs/metrics.md` has them as a table, which a test compares
/// with this class.
public final class HyphaMetrics {
    private static final List<Metric> METRICS = new ArrayList<>();

    // ---- calls, at the node that spawns them

    static final Metric CALLS_SPAWNED =
            metric("hypha.call.spawned", COUNTER, "{call}", "Calls that this node has spawned.", NODE, FUNCTION);
    static final Metric CALLS_ACTIVE = metric(
            "hypha.call.active",
            UP_DOWN_COUNTER,
            "{call}",
            "Calls that this node has spawned and that have not ended yet.",
            NODE,
            FUNCTION);
    static final Metric CALLS_ENDED = metric(
            "hypha.call.ended",
            COUNTER,
            "{call}",
            "Calls that this node has spawned and that have ended, by outcome.",
            NODE,
            FUNCTION,
            OUTCOME);
    static final Metric CALLS_RETRIED = metric(
            "hypha.call.retried",
            COUNTER,
            "{attempt}",
            "Failed attempts that were followed by another attempt, by the outcome of the failed one.",
            NODE,
            FUNCTION,
            OUTCOME);
    static final Metric CALLS_MIGRATED = metric(
            "hypha.call.migrated",
            COUNTER,
            "{attempt}",
            "Running attempts that a draining node stopped, and that continued on another node from their checkpoints.",
            NODE,
            FUNCTION);
    static final Metric CALLS_REFUSED = metric(
            "hypha.call.refused",
            COUNTER,
            "{attempt}",
            "Attempts that a node refused to start, so that this node looked for another one, by reason: "
                    + "rejected, not_started, fenced.",
            NODE,
            FUNCTION,
            OUTCOME);
    static final Metric CHECKPOINTS = metric(
            "hypha.call.checkpoints",
            COUNTER,
            "{checkpoint}",
            "Checkpoints that this node has received from the calls that it spawned.",
            NODE);
    static final Metric CHECKPOINT_BYTES = metric(
            "hypha.call.checkpoint.io",
            COUNTER,
            "By",
            "Bytes of the checkpoints that this node has received from the calls that it spawned.",
            NODE);

    // ---- tasks, at the node that runs them

    static final Metric TASKS_ACTIVE = metric(
            "hypha.task.active",
            UP_DOWN_COUNTER,
            "{task}",
            "Tasks that run on this node, except those that wait for calls that they have spawned.",
            NODE);
    static final Metric TASKS_QUEUED = metric(
            "hypha.task.queued",
            UP_DOWN_COUNTER,
            "{task}",
            "Tasks on this node that wait for a slot, a processor or resources.",
            NODE);
    static final Metric TASKS_COMPUTING = metric(
            "hypha.task.computing",
            UP_DOWN_COUNTER,
            "{task}",
            "Tasks on this node that compute for long enough to be noticed.",
            NODE);

    static final Metric TASKS_ABANDONED = metric(
            "hypha.task.abandoned",
            UP_DOWN_COUNTER,
            "{task}",
            "Tasks that have ended for their callers, but whose functions still compute on this node.",
            NODE,
            FUNCTION);

    static final Metric FUNCTION_LIMIT = metric(
            "hypha.function.limit",
            GAUGE,
            "{task}",
            "Tasks of a function that this node runs at once by its own estimate, and why not more.",
            NODE,
            FUNCTION,
            HyphaAttributes.LIMIT_REASON);

    static final Metric PROCESSORS = metric(
            "hypha.processor.limit",
            UP_DOWN_COUNTER,
            "{processor}",
            "Processors that this node has for tasks; 0 on a client.",
            NODE);

    static final Metric WAITING_TASKS = metric(
            "hypha.processor.waiting.tasks",
            UP_DOWN_COUNTER,
            "{task}",
            "Tasks on this node that wait for a processor.",
            NODE);

    static final Metric WAITING_WORK = metric(
            "hypha.processor.waiting.work",
            GAUGE,
            "s",
            "Estimated processor time of the tasks that wait for this node, here or at their callers.",
            NODE);

    static final Metric TASK_LIMIT = metric(
            "hypha.task.limit",
            UP_DOWN_COUNTER,
            "{task}",
            "Maximum number of tasks that run on this node at the same time.",
            NODE);
    static final Metric TASKS_ARRIVED = metric(
            "hypha.task.arrived",
            COUNTER,
            "{task}",
            "Attempts that this node has received, except those that it refused before it created a task.",
            NODE,
            FUNCTION);
    static final Metric TASKS_STARTED =
            metric("hypha.task.started", COUNTER, "{task}", "Attempts that this node has started.", NODE, FUNCTION);
    static final Metric TASKS_ENDED = metric(
            "hypha.task.ended",
            COUNTER,
            "{task}",
            "Attempts that have ended on this node, by outcome, including those that were rejected or "
                    + "cancelled in the queue.",
            NODE,
            FUNCTION,
            OUTCOME);
    static final Metric TASKS_REFUSED = metric(
            "hypha.task.refused",
            COUNTER,
            "{task}",
            "Attempts that this node refused before it created a task, by outcome: access is denied, the node "
                    + "is fenced or draining, or the function is unknown.",
            NODE,
            FUNCTION,
            OUTCOME);
    /// If a function has more than some thousand executions a second on a node, only a sample is timed, one in 2
    /// to 64, and counts for all: see docs/metrics.md. The same holds for the next metric.
    static final Metric QUEUE_DURATION = metric(
            "hypha.task.queue.duration",
            HISTOGRAM,
            "s",
            "Time from the arrival of an attempt at this node to its start.",
            NODE,
            FUNCTION);
    static final Metric RUN_DURATION = metric(
            "hypha.task.run.duration", HISTOGRAM, "s", "Time from the start of an attempt to its end.", NODE, FUNCTION);

    // ---- the node and its cluster

    static final Metric NODE_READY = metric(
            "hypha.node.ready",
            GAUGE,
            "{node}",
            "1 while the node accepts calls; 0 while it drains or is stuck, after it has left, and while all other nodes "
                    + "refuse it.",
            NODE);
    static final Metric NODE_STUCK = metric(
            "hypha.node.stuck", GAUGE, "{node}", "1 while abandoned tasks hold all processors of the node.", NODE);

    static final Metric NODE_FENCED = metric(
            "hypha.node.fenced",
            GAUGE,
            "{node}",
            "1 while the node starts only idempotent calls, because it may be on the losing side of a network "
                    + "partition; otherwise 0.",
            NODE);
    static final Metric NODES = metric(
            "hypha.node.known", UP_DOWN_COUNTER, "{node}", "Nodes that this node knows, by state.", NODE, NODE_STATE);
    static final Metric CHANGES = metric(
            "hypha.membership.changes",
            COUNTER,
            "{change}",
            "Changes to this node's view of the cluster, by kind.",
            NODE,
            CHANGE);
    static final Metric PROBE_DURATION = metric(
            "hypha.membership.probe.duration",
            HISTOGRAM,
            "s",
            "Time from a probe of another node to its answer, or until this node stopped waiting for one.",
            NODE,
            ANSWERED);
    static final Metric SUSPICIONS = metric(
            "hypha.membership.suspicions",
            COUNTER,
            "{suspicion}",
            "Times that this node began to suspect another node of being dead.",
            NODE);
    static final Metric FALSE_SUSPICIONS = metric(
            "hypha.membership.suspicions.refuted",
            COUNTER,
            "{suspicion}",
            "Suspicions that were false, because the suspected node proved that it is alive.",
            NODE);

    // ---- transport

    static final Metric CONNECTIONS = metric(
            "hypha.transport.connections", UP_DOWN_COUNTER, "{connection}", "Open connections of this node.", NODE);
    static final Metric CONNECTIONS_OPENED = metric(
            "hypha.transport.connections.opened",
            COUNTER,
            "{connection}",
            "Connections that were opened, by reason: dialled, reconnected, renewed, accepted.",
            NODE,
            OPENING);
    static final Metric CONNECTIONS_CLOSED = metric(
            "hypha.transport.connections.closed",
            COUNTER,
            "{connection}",
            "Connections that were closed or lost.",
            NODE);
    static final Metric CONNECTIONS_FAILED = metric(
            "hypha.transport.connections.failed",
            COUNTER,
            "{attempt}",
            "Failed attempts to open a connection, by error code.",
            NODE,
            ERROR_TYPE);
    static final Metric HANDSHAKE_DURATION = metric(
            "hypha.transport.handshake.duration",
            HISTOGRAM,
            "s",
            "Time to open a connection, including its handshakes, measured by the node that dialled.",
            NODE);
    static final Metric TRANSPORT_IO = metric(
            "hypha.transport.io",
            COUNTER,
            "By",
            "Bytes of the frames that this node has sent and received, before encryption.",
            NODE,
            DIRECTION);
    static final Metric PEER_IO =
            metric("hypha.peer.io", COUNTER, "By", "Bytes of the frames exchanged with a peer.", NODE, PEER, DIRECTION);
    static final Metric PEER_ROUND_TRIP =
            metric("hypha.peer.round_trip", GAUGE, "s", "Latest ping of the slowest connection to a peer.", NODE, PEER);
    static final Metric PEER_RESUMPTIONS = metric(
            "hypha.peer.resumptions",
            COUNTER,
            "{resumption}",
            "Times that a connection continued on a new socket.",
            NODE,
            PEER);
    static final Metric PEER_INTERRUPTED = metric(
            "hypha.peer.interrupted", GAUGE, "{connection}", "Connections that wait for a new socket.", NODE, PEER);
    static final Metric FRAMES = metric(
            "hypha.transport.frames",
            COUNTER,
            "{frame}",
            "Frames that this node has sent and received; a message in chunks counts as one frame.",
            NODE,
            DIRECTION);
    static final Metric FLUSHES = metric(
            "hypha.transport.flushes",
            COUNTER,
            "{flush}",
            "Writes to connections, by the number of frames written together: at least the value of the "
                    + "attribute, and less than twice as many.",
            NODE,
            BATCH_SIZE);
    static final Metric CREDIT_STALLS = metric(
            "hypha.transport.credit.stalls",
            COUNTER,
            "{stall}",
            "Times that a connection had data to send but no credit left.",
            NODE);

    // ---- codec

    static final Metric CODEC_IO = metric(
            "hypha.codec.io",
            COUNTER,
            "By",
            "Bytes of the values that the codec has encoded and decoded; plain arguments and results do not "
                    + "use the codec.",
            NODE,
            CODEC_OPERATION);
    static final Metric CODEC_TIME = metric(
            "hypha.codec.time",
            COUNTER,
            "s",
            "Time that the codec has needed to encode and decode values, estimated from one value in 16.",
            NODE,
            CODEC_OPERATION);

    // ---- security

    static final Metric DENIALS = metric(
            "hypha.security.denials",
            COUNTER,
            "{denial}",
            "Calls and channels that the policy denied, by rule; the rule is empty if no rule allows the access.",
            NODE,
            RULE);
    static final Metric PEERS_REFUSED = metric(
            "hypha.security.connections.refused",
            COUNTER,
            "{connection}",
            "Connections from other nodes that this node refused, or closed because the other node may no "
                    + "longer be connected, by error code.",
            NODE,
            ERROR_TYPE);
    static final Metric CERTIFICATE_REMAINING = metric(
            "hypha.security.certificate.remaining",
            GAUGE,
            "d",
            "Days until the node's certificate expires; negative after it has expired.",
            NODE);

    private HyphaMetrics() {}

    @SafeVarargs
    private static Metric metric(
            String name, Metric.Kind kind, String unit, String description, AttributeKey<String>... attributes) {
        List<AttributeKey<?>> keys = new ArrayList<>();
        for (AttributeKey<String> each : attributes) {
            keys.add(each);
        }
        Metric made = new Metric(name, kind, unit, description, keys);
        METRICS.add(made);
        return made;
    }

    /// The metrics that the services of a node provide by name, as the libraries on the class path declare them.
    static List<Metric> ofServices() {
        return Libraries.find().metrics().stream().map(HyphaMetrics::of).toList();
    }

    private static Metric of(DeclaredMetric declared) {
        Metric.Kind kind = switch (declared.kind()) {
            case COUNTER -> COUNTER;
            case GAUGE -> GAUGE;
            case HISTOGRAM -> HISTOGRAM;
        };
        List<AttributeKey<?>> keys = new ArrayList<>(List.of(NODE));
        declared.attribute().map(AttributeKey::stringKey).ifPresent(keys::add);
        return new Metric(declared.name(), kind, declared.unit(), declared.description(), keys);
    }

    /// All metrics of nodes, with those of the libraries on the class path, and without those of the JVM.
    ///
    /// @return the metrics, in the order of the documentation
    public static List<Metric> all() {
        return Stream.concat(METRICS.stream(), ofServices().stream()).toList();
    }
}
