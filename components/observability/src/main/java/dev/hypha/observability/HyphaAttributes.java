package dev.hypha.observability;

import io.opentelemetry.api.common.AttributeKey;

/// The attributes of metrics and spans. If OpenTelemetry's semantic conventions define an attribute, it is used.
public final class HyphaAttributes {
    /// The node that reports the value.
    public static final AttributeKey<String> NODE = AttributeKey.stringKey("hypha.node.name");
    /// The function, by the semantic conventions for code; [#OTHER] for functions beyond the limit.
    public static final AttributeKey<String> FUNCTION = AttributeKey.stringKey("code.function.name");
    /// Why the concurrency limit of a function is not higher, such as `heap`.
    public static final AttributeKey<String> LIMIT_REASON = AttributeKey.stringKey("hypha.limit.reason");
    /// How a call or an execution has ended: `succeeded`, or the kind of failure such as `timed_out`.
    public static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("hypha.outcome");
    /// The state of a node: `active`, `connecting`, `draining` or `left`.
    public static final AttributeKey<String> NODE_STATE = AttributeKey.stringKey("hypha.node.state");
    /// Why a connection was opened: `dialled`, `reconnected`, `renewed` or `accepted`.
    public static final AttributeKey<String> OPENING = AttributeKey.stringKey("hypha.connection.opening");
    /// The least number of frames in a batch of that size: a power of 2.
    public static final AttributeKey<String> BATCH_SIZE = AttributeKey.stringKey("hypha.batch.size");
    /// `transmit` or `receive`, by the semantic conventions for networks.
    public static final AttributeKey<String> DIRECTION = AttributeKey.stringKey("network.io.direction");
    /// `encode` or `decode`.
    public static final AttributeKey<String> CODEC_OPERATION = AttributeKey.stringKey("hypha.codec.operation");
    /// A stable code such as `HYP-SEC-003`, by the semantic conventions for errors.
    public static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");
    /// The rule of a policy that denied the request; empty if no rule allows it.
    public static final AttributeKey<String> RULE = AttributeKey.stringKey("hypha.security.rule");
    /// Whether a probe was answered: `true` or `false`.
    public static final AttributeKey<String> ANSWERED = AttributeKey.stringKey("hypha.probe.answered");
    /// The kind of a change in the cluster: `joined`, `restarted`, `forgotten`, `duplicate`, or the new state of
    /// a node.
    public static final AttributeKey<String> CHANGE = AttributeKey.stringKey("hypha.membership.change");
    /// Another node, about which the reporting one says something.
    public static final AttributeKey<String> PEER = AttributeKey.stringKey("hypha.peer.name");
    /// The number of a consensus group.
    public static final AttributeKey<String> GROUP = AttributeKey.stringKey("hypha.group");

    /// The name of a stream job.
    public static final AttributeKey<String> JOB = AttributeKey.stringKey("hypha.job.name");
    /// What became of an event: `delivered` or `dropped`.
    public static final AttributeKey<String> DELIVERY = AttributeKey.stringKey("hypha.delivery");

    /// The value that replaces all values of an attribute beyond its limit.
    public static final String OTHER = "_other";

    private HyphaAttributes() {}
}
