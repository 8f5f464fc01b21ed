package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.core.NodeTimeline;
import dev.hypha.core.ProcessorUse;
import dev.hypha.core.TimelineQuery;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tells when the calls of a batch ran on each worker.
final class TimelineRoute {
    private static final QueryParameter<String> CALLER =
            QueryParameter.text("caller", "A part of the name of the node that spawned the calls.");
    private static final QueryParameter<Long> SECONDS =
            QueryParameter.number("seconds", "How far to look back.", 1, 86_400, 300);
    private static final QueryParameter<Long> LIMIT = QueryParameter.number(
            "limit",
            "The maximum number of runs, shared by the workers. Unfinished and long ones are preferred.",
            1,
            10_000,
            3_000);

    private final ClusterWatch watch;

    /// @param at the moment from which all times count back
    record Timeline(Instant at, List<TimelineLane> lanes, List<Unanswered> unanswered) {}

    /// The [NodeTimeline] of one worker.
    record TimelineLane(
            NodeId node,
            ProcessorUsage processors,
            int queued,
            List<TimelineRun> runs,
            Optional<Duration> completeForSeconds) {
        static TimelineLane of(NodeId node, NodeTimeline timeline, Set<TaskId> parents) {
            return new TimelineLane(
                    node,
                    ProcessorUsage.of(timeline.load()),
                    timeline.queued(),
                    timeline.runs().stream()
                            .map(run -> TimelineRun.of(run, parents.contains(run.id())))
                            .toList(),
                    timeline.completeFor());
        }
    }

    /// @param parent whether it waits for its own calls, or has made some and ended
    record TimelineRun(
            TaskId id,
            String function,
            Optional<String> name,
            Duration startedAgoSeconds,
            Duration ranSeconds,
            Optional<OutcomeKind> outcome,
            Optional<ProcessorUse> processorUse,
            boolean parent) {
        static TimelineRun of(NodeTimeline.Run run, boolean parent) {
            return new TimelineRun(
                    run.id(),
                    run.function(),
                    run.name(),
                    run.startedAgo(),
                    run.ran(),
                    run.outcome(),
                    run.use(),
                    parent);
        }
    }

    TimelineRoute(ClusterWatch watch) {
        this.watch = watch;
    }

    Route route() {
        return Route.get("/timeline", "Returns when calls ran on each worker, and how many wait there.")
                .query(TaskListRoutes.FUNCTION, CALLER, SECONDS, LIMIT)
                .answers(Timeline.class, this::timeline);
    }

    private Timeline timeline(ApiRequest request) throws InterruptedException {
        Inquiry inquiry = watch.inquiry(request.user(), "");
        TimelineQuery query = new TimelineQuery(
                request.get(TaskListRoutes.FUNCTION),
                request.get(CALLER),
                Duration.ofSeconds(request.get(SECONDS)),
                Math.ceilDiv(request.get(LIMIT).intValue(), Math.max(1, inquiry.size())));
        Instant at = Instant.now();
        Map<NodeId, NodeTimeline> timelines = inquiry.ask(operator -> operator.timeline(query));
        List<TaskId> ids = timelines.values().stream()
                .flatMap(each -> each.runs().stream())
                .map(NodeTimeline.Run::id)
                .toList();
        Map<NodeId, List<TaskId>> parents = inquiry.ask(operator -> operator.parents(ids));
        List<TimelineLane> lanes = timelines.entrySet().stream()
                .map(each -> TimelineLane.of(
                        each.getKey(), each.getValue(), Set.copyOf(parents.getOrDefault(each.getKey(), List.of()))))
                .toList();
        return new Timeline(at, lanes, inquiry.unanswered());
    }
}
