package dev.hypha.graph.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.annotations.WireType;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.NodeSlots;
import dev.hypha.jobs.internal.StoreSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A [MasterAnswer] as nodes send it for graph jobs. Names and components belong to the protocol.
@WireType(name = "dev.hypha.graph.MasterAnswer")
sealed interface GraphAnswer {
    /// [MasterAnswer.Elsewhere].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Elsewhere")
    record Elsewhere(Optional<MasterSettings> attends) implements GraphAnswer {}

    /// [MasterAnswer.Leading].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Leading")
    record Leading(long term, MasterSettings settings) implements GraphAnswer {}

    /// [MasterAnswer.Refused].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Refused")
    record Refused(String message) implements GraphAnswer {}

    /// [MasterAnswer.Jobs].
    ///
    /// @param owners that of each job; earlier releases send none
    @WireType(name = "dev.hypha.graph.MasterAnswer$Jobs")
    record Jobs(List<JobStatus> statuses, @Nullable List<List<String>> owners) implements GraphAnswer {
        JobView view(int index) {
            return Statuses.view(
                    statuses.get(index), owners == null || index >= owners.size() ? List.of() : owners.get(index));
        }
    }

    /// [MasterAnswer.Lines].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Lines")
    record Lines(List<String> lines, long next) implements GraphAnswer {}

    /// [MasterAnswer.Workers].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Workers")
    record Workers(List<WorkerStatus> nodes) implements GraphAnswer {}

    /// [MasterAnswer.Slots].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Slots")
    record Slots(List<NodeId> nodes, int capacity) implements GraphAnswer {}

    /// [MasterAnswer.Noted].
    @WireType(name = "dev.hypha.graph.MasterAnswer$Noted")
    record Noted(DriverOrder order, @Nullable List<String> owner) implements GraphAnswer {}

    /// The answer that the parts of all jobs understand.
    default MasterAnswer read() {
        return switch (this) {
            case Elsewhere(Optional<MasterSettings> attends) ->
                new MasterAnswer.Elsewhere(attends.map(GraphPlan::settings));
            case Leading(long term, MasterSettings settings) ->
                new MasterAnswer.Leading(term, GraphPlan.settings(settings));
            case Refused(String message) -> new MasterAnswer.Refused(message);
            case Jobs it ->
                new MasterAnswer.Jobs(IntStream.range(0, it.statuses.size())
                        .mapToObj(it::view)
                        .toList());
            case Lines(List<String> lines, long next) -> new MasterAnswer.Lines(lines, next);
            case Workers(List<WorkerStatus> nodes) ->
                new MasterAnswer.Workers(nodes.stream().map(Statuses::slots).toList());
            case Slots(List<NodeId> nodes, int capacity) -> new MasterAnswer.Slots(nodes, capacity);
            case Noted it -> new MasterAnswer.Noted(it.order, Objects.requireNonNullElse(it.owner, List.of()));
        };
    }

    /// The message for an answer.
    static GraphAnswer of(MasterAnswer answer) {
        return switch (answer) {
            case MasterAnswer.Elsewhere(Optional<StoreSettings> attends) ->
                new Elsewhere(attends.map(GraphPlan::settings));
            case MasterAnswer.Leading(long term, StoreSettings settings) ->
                new Leading(term, GraphPlan.settings(settings));
            case MasterAnswer.Refused(String message) -> new Refused(message);
            case MasterAnswer.Jobs(List<JobView> jobs) ->
                new Jobs(
                        jobs.stream().map(Statuses::status).toList(),
                        jobs.stream().map(JobView::owner).toList());
            case MasterAnswer.Lines(List<String> lines, long next) -> new Lines(lines, next);
            case MasterAnswer.Workers(List<NodeSlots> nodes) ->
                new Workers(nodes.stream().map(Statuses::status).toList());
            case MasterAnswer.Slots(List<NodeId> nodes, int capacity) -> new Slots(nodes, capacity);
            case MasterAnswer.Noted it -> new Noted(it.order(), it.owner());
        };
    }
}
