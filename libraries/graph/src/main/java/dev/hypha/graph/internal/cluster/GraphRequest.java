package dev.hypha.graph.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.annotations.WireType;
import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobChange;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.MasterRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A [MasterRequest] as nodes send it for graph jobs. Names and components belong to the protocol.
///
/// A `user` is the one behind the console. Earlier releases send no `user` and no `owner`, and skip both.
sealed interface GraphRequest {
    /// The version of the protocol between masters, nodes and clients. A master refuses other versions.
    int PROTOCOL = 1;

    /// A request of a client.
    @WireType(name = "dev.hypha.graph.MasterRequest$OfClient")
    sealed interface OfClient extends GraphRequest {
        /// Null if the client asks for itself.
        default @Nullable String user() {
            return null;
        }
    }

    /// A request of a node.
    @WireType(name = "dev.hypha.graph.MasterRequest$OfNode")
    sealed interface OfNode extends GraphRequest {}

    /// [MasterRequest.Who]; the only request that any node may receive.
    @WireType(name = "dev.hypha.graph.MasterRequest$Who")
    record Who() implements OfClient {}

    /// [MasterRequest.Submit].
    @WireType(name = "dev.hypha.graph.MasterRequest$Submit")
    record Submit(String request, JobSpec spec, @Nullable String user) implements OfClient {}

    /// [MasterRequest.Change].
    @WireType(name = "dev.hypha.graph.MasterRequest$Wish")
    record Wish(String job, JobWish wish, @Nullable String user) implements OfClient {}

    /// [MasterRequest.TakeOver].
    @WireType(name = "dev.hypha.graph.MasterRequest$TakeOver")
    record TakeOver(String job, @Nullable String user) implements OfClient {}

    /// [MasterRequest.Jobs].
    @WireType(name = "dev.hypha.graph.MasterRequest$Jobs")
    record Jobs(String job, @Nullable String user) implements OfClient {}

    /// [MasterRequest.Logs].
    @WireType(name = "dev.hypha.graph.MasterRequest$Logs")
    record Logs(String job, long from, @Nullable String user) implements OfClient {}

    /// [MasterRequest.Workers].
    @WireType(name = "dev.hypha.graph.MasterRequest$Workers")
    record Workers(@Nullable String user) implements OfClient {}

    /// [MasterRequest.Register].
    @WireType(name = "dev.hypha.graph.MasterRequest$Register")
    record Register(NodeId node, int slots) implements OfNode {}

    /// [MasterRequest.Leave].
    @WireType(name = "dev.hypha.graph.MasterRequest$Leave")
    record Leave(NodeId node) implements OfNode {}

    /// [MasterRequest.Allocate].
    @WireType(name = "dev.hypha.graph.MasterRequest$Allocate")
    record Allocate(DriverId of, int execution, int wanted, int perNode, List<NodeId> candidates, boolean waits)
            implements OfNode {}

    /// [MasterRequest.Report].
    @WireType(name = "dev.hypha.graph.MasterRequest$Told")
    record Report(
            DriverId of,
            JobSpec spec,
            int execution,
            JobStatus.News news,
            List<String> lines,
            long from,
            DriverOrder order,
            @Nullable List<String> owner)
            implements OfNode {}

    /// [MasterRequest.Ended].
    @WireType(name = "dev.hypha.graph.MasterRequest$Ended")
    record Ended(DriverId of, JobEnd end) implements OfNode {}

    /// The request that the master of all jobs understands.
    default MasterRequest read() {
        return switch (this) {
            case Who() -> new MasterRequest.Who();
            case Submit(String request, JobSpec spec, String _) ->
                new MasterRequest.Submit(request, new GraphPlan(spec));
            case TakeOver(String job, String _) -> new MasterRequest.TakeOver(job);
            case Wish(String job, JobWish wish, String _) ->
                new MasterRequest.Change(job, JobChange.valueOf(wish.name()));
            case Jobs(String job, String _) -> new MasterRequest.Jobs(job);
            case Logs(String job, long from, String _) -> new MasterRequest.Logs(job, from);
            case Workers _ -> new MasterRequest.Workers();
            case Register(NodeId node, int slots) -> new MasterRequest.Register(node, slots);
            case Leave(NodeId node) -> new MasterRequest.Leave(node);
            case Allocate it ->
                new MasterRequest.Allocate(it.of, it.execution, it.wanted, it.perNode, it.candidates, it.waits);
            case Report it ->
                new MasterRequest.Report(
                        it.of,
                        new GraphPlan(it.spec),
                        it.execution,
                        new GraphNews(it.news),
                        it.lines,
                        it.from,
                        it.order,
                        Objects.requireNonNullElse(it.owner, List.of()));
            case Ended(DriverId of, JobEnd end) -> new MasterRequest.Ended(of, new GraphEnding(end));
        };
    }

    /// The message for a request.
    static GraphRequest of(MasterRequest request, @Nullable String user) {
        return switch (request) {
            case MasterRequest.Who() -> new Who();
            case MasterRequest.Submit(String name, JobPlan plan) -> new Submit(name, GraphPlan.spec(plan), user);
            case MasterRequest.TakeOver(String job) -> new TakeOver(job, user);
            case MasterRequest.Change(String job, JobChange change) ->
                new Wish(job, JobWish.valueOf(change.name()), user);
            case MasterRequest.Jobs(String job) -> new Jobs(job, user);
            case MasterRequest.Logs(String job, long from) -> new Logs(job, from, user);
            case MasterRequest.Workers() -> new Workers(user);
            case MasterRequest.Register(NodeId node, int slots) -> new Register(node, slots);
            case MasterRequest.Leave(NodeId node) -> new Leave(node);
            case MasterRequest.Allocate it ->
                new Allocate(it.of(), it.execution(), it.wanted(), it.perNode(), it.candidates(), it.waits());
            case MasterRequest.Report it ->
                new Report(
                        it.of(),
                        GraphPlan.spec(it.plan()),
                        it.execution(),
                        GraphNews.of(it.news()),
                        it.lines(),
                        it.from(),
                        it.order(),
                        it.owner());
            case MasterRequest.Ended(DriverId of, JobEnding end) -> new Ended(of, GraphEnding.of(end));
        };
    }
}
