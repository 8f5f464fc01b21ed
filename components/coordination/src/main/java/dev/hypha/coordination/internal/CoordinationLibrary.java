package dev.hypha.coordination.internal;

import static dev.hypha.spi.internal.DeclaredMetric.counter;
import static dev.hypha.spi.internal.DeclaredMetric.gauge;
import static dev.hypha.spi.internal.DeclaredMetric.histogram;

import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import java.util.List;

/// The metrics of coordination. Its keys are the runtime's own, because a builder and `hypha node` set them.
public final class CoordinationLibrary implements Library {
    private static final String GROUP = "hypha.group";

    /// For [java.util.ServiceLoader].
    public CoordinationLibrary() {}

    @Override
    public String section() {
        return "coordination";
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                counter(
                                "hypha.coordination.elections",
                                "{election}",
                                "Leaders that this member has seen in a consensus group.")
                        .by(GROUP),
                gauge(
                                "hypha.coordination.leader.known",
                                "{group}",
                                "1 if this member knows the leader of the group, otherwise 0.")
                        .by(GROUP),
                histogram(
                        "hypha.coordination.commit.duration",
                        "s",
                        "Time from the arrival of a proposal at the leader until it is applied there."),
                gauge("hypha.coordination.lag", "{entry}", "Committed log entries that this replica has not applied.")
                        .by(GROUP),
                gauge("hypha.coordination.log.size", "By", "Size of the log and the snapshots of this replica on disk.")
                        .by(GROUP),
                gauge(
                        "hypha.coordination.space.largest",
                        "By",
                        "Size of the largest space on this member; the limit is 48 MB."),
                gauge(
                        "hypha.coordination.checks.failing",
                        "{group}",
                        "Groups led by this node whose last comparison had a different or missing digest."),
                counter(
                        "hypha.coordination.withdrawals",
                        "{replica}",
                        "Replicas of this node that withdrew because they differed or had no files."),
                gauge(
                        "hypha.coordination.starting",
                        "{node}",
                        "1 from the start of a member of Raft until its replicas have caught up, then 0."),
                gauge("hypha.coordination.locks.held", "{lock}", "Locks that this node holds."),
                counter("hypha.coordination.locks.lost", "{lock}", "Locks that expired while this node held them."),
                counter(
                                "hypha.coordination.events",
                                "{event}",
                                "Copies of the events that this node has published, delivered or dropped.")
                        .by("hypha.delivery"));
    }

    @Override
    public boolean usesJackson() {
        return true;
    }
}
