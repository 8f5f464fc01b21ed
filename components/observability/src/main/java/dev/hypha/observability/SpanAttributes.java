package dev.hypha.observability;

import io.opentelemetry.api.common.AttributeKey;

/// Attributes that only spans have, because their values are unlimited in number.
public final class SpanAttributes {
    /// The task's id, the same for all attempts.
    public static final AttributeKey<String> TASK = AttributeKey.stringKey("hypha.task.id");
    /// The name that the caller gave the call, if it has one.
    public static final AttributeKey<String> CALL_NAME = AttributeKey.stringKey("hypha.call.name");
    /// The number of the attempt, from 1.
    public static final AttributeKey<Long> ATTEMPT = AttributeKey.longKey("hypha.task.attempt");
    /// The node at the other end: the destination of an attempt, or the origin of an execution.
    public static final AttributeKey<String> PEER_NODE = AttributeKey.stringKey("hypha.peer.node.name");
    /// The reason why the attempt goes to that node: the strategy of its placement, and the results of previous
    /// attempts on other nodes.
    public static final AttributeKey<String> PLACEMENT_REASON = AttributeKey.stringKey("hypha.placement.reason");
    /// The time from the arrival to the start, in seconds.
    public static final AttributeKey<Double> QUEUE_DURATION = AttributeKey.doubleKey("hypha.task.queue.duration");

    private SpanAttributes() {}
}
