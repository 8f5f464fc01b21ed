package dev.hypha.observability;

import static dev.hypha.observability.HyphaAttributes.NODE;
import static dev.hypha.observability.HyphaMetrics.metric;
import static dev.hypha.observability.Metric.Kind.COUNTER;
import static dev.hypha.observability.Metric.Kind.GAUGE;
import static dev.hypha.observability.Metric.Kind.HISTOGRAM;

import java.util.List;

/// The metrics that the services of a node provide by name. Each has at most one attribute besides the node.
final class MetricsOfServices {
    private MetricsOfServices() {}

    /// Called once, by [HyphaMetrics].
    static List<Metric> declare() {
        return List.of(
                metric(
                        "hypha.placement.avoided",
                        GAUGE,
                        "{function}",
                        "Functions for which this caller avoids a node, because calls fail there that succeed elsewhere.",
                        NODE,
                        HyphaAttributes.PEER),
                metric(
                        "hypha.coordination.elections",
                        COUNTER,
                        "{election}",
                        "Leaders that this member has seen in a consensus group.",
                        NODE,
                        HyphaAttributes.GROUP),
                metric(
                        "hypha.coordination.leader.known",
                        GAUGE,
                        "{group}",
                        "1 if this member knows the leader of the group, otherwise 0.",
                        NODE,
                        HyphaAttributes.GROUP),
                metric(
                        "hypha.coordination.commit.duration",
                        HISTOGRAM,
                        "s",
                        "Time from the arrival of a proposal at the leader until it is applied there.",
                        NODE),
                metric(
                        "hypha.coordination.lag",
                        GAUGE,
                        "{entry}",
                        "Committed log entries that this replica has not applied.",
                        NODE,
                        HyphaAttributes.GROUP),
                metric(
                        "hypha.coordination.log.size",
                        GAUGE,
                        "By",
                        "Size of the log and the snapshots of this replica on disk.",
                        NODE,
                        HyphaAttributes.GROUP),
                metric(
                        "hypha.coordination.checks.failing",
                        GAUGE,
                        "{group}",
                        "Groups led by this node whose last comparison had a different or missing digest.",
                        NODE),
                metric(
                        "hypha.coordination.withdrawals",
                        COUNTER,
                        "{replica}",
                        "Replicas of this node that withdrew because they differed or had no files.",
                        NODE),
                metric("hypha.coordination.locks.held", GAUGE, "{lock}", "Locks that this node holds.", NODE),
                metric(
                        "hypha.coordination.locks.lost",
                        COUNTER,
                        "{lock}",
                        "Locks that expired while this node held them.",
                        NODE),
                metric(
                        "hypha.coordination.events",
                        COUNTER,
                        "{event}",
                        "Copies of the events that this node has published, delivered or dropped.",
                        NODE,
                        HyphaAttributes.DELIVERY),
                metric(
                        "hypha.rollout.tasks.active",
                        GAUGE,
                        "{task}",
                        "Tasks of rollouts that this driver runs or rolls back.",
                        NODE),
                metric(
                        "hypha.rollout.tasks.completed",
                        COUNTER,
                        "{task}",
                        "Tasks of rollouts that have completed on this driver.",
                        NODE),
                metric(
                        "hypha.rollout.tasks.failed",
                        COUNTER,
                        "{task}",
                        "Tasks of rollouts that have failed on this driver.",
                        NODE),
                metric(
                        "hypha.rollout.rollbacks.completed",
                        COUNTER,
                        "{task}",
                        "Tasks that this driver has rolled back.",
                        NODE),
                metric(
                        "hypha.rollout.rollbacks.failed",
                        COUNTER,
                        "{task}",
                        "Rollbacks that have stopped half way on this driver.",
                        NODE),
                metric(
                        "hypha.rollout.heartbeat.lag",
                        GAUGE,
                        "s",
                        "How long the next heartbeat of this driver is overdue.",
                        NODE),
                metric(
                        "hypha.stream.events",
                        GAUGE,
                        "{event}",
                        "Events that a stream job has read. It goes back to the checkpoint after a loss.",
                        NODE,
                        HyphaAttributes.JOB),
                metric(
                        "hypha.stream.results",
                        GAUGE,
                        "{result}",
                        "Results of a stream job that its sinks have.",
                        NODE,
                        HyphaAttributes.JOB),
                metric(
                        "hypha.stream.late",
                        GAUGE,
                        "{event}",
                        "Late events of a stream job.",
                        NODE,
                        HyphaAttributes.JOB),
                metric(
                        "hypha.stream.broken",
                        GAUGE,
                        "{record}",
                        "Records in the input of a stream job that were not events.",
                        NODE,
                        HyphaAttributes.JOB),
                metric(
                        "hypha.stream.lag",
                        GAUGE,
                        "s",
                        "How far the event time of a stream job is behind the clock.",
                        NODE,
                        HyphaAttributes.JOB),
                metric(
                        "hypha.stream.checkpoint.age",
                        GAUGE,
                        "s",
                        "Time since the newest checkpoint of a stream job.",
                        NODE,
                        HyphaAttributes.JOB));
    }
}
