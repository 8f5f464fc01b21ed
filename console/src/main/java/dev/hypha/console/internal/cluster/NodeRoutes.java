package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.DrainReport;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Taint;
import dev.hypha.cluster.ApplicationVersion;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.cluster.NodeChange;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.core.Avoidance;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Lists, drains and changes workers.
final class NodeRoutes {
    private static final QueryParameter<Long> WITHIN = QueryParameter.number(
            "withinSeconds", "How long running tasks may continue before they are cancelled.", 0, 86_400, 30);

    private final ClusterRuntime runtime;
    private final ClusterWatch watch;
    private final EventLog events;

    /// @param clients the names of the connected programs that only spawn
    record NodeList(List<NodeRow> nodes, List<NodeId> clients) {}

    /// @param silence why the node does not answer the console
    /// @param version the Maven version of Hypha
    /// @param release that of Hypha; empty until the node has answered, and when it is gone
    /// @param failures the functions that have failed there, those with most recent failures first
    /// @param avoidedBy the callers that send calls of a function elsewhere, because these fail only there
    /// @param limits those of its functions for which calls wait
    record NodeRow(
            NodeId name,
            ClusterNode.State state,
            boolean cordoned,
            Optional<String> silence,
            String version,
            Optional<HyphaRelease> release,
            Instant started,
            List<String> endpoints,
            Map<String, String> labels,
            List<String> taints,
            Optional<NodeUsage> usage,
            Optional<Instant> certificateExpiry,
            Optional<ApplicationVersion> application,
            List<NodeFailures> failures,
            List<Avoidance> avoidedBy,
            Optional<ProcessorUsage> processors,
            List<FunctionLimit> limits) {}

    /// The failed attempts of one function on a node.
    ///
    /// @param failed since the node started
    /// @param latest the code and the message of the latest recent failure
    record NodeFailures(String function, int failedRecently, long failed, Optional<String> latest) {}

    /// @param cpuLoad from 0 to 1
    record NodeUsage(int slots, int slotsTaken, int queued, double cpuLoad, long heapBytes, long heapMaxBytes) {}

    /// @param changes as on the command line, such as `zone=eu-1` and `zone-`
    record NodeChanges(List<String> changes) {}

    record ChangedNode(NodeId name, Map<String, String> labels, List<String> taints) {}

    NodeRoutes(ClusterRuntime runtime, ClusterWatch watch, EventLog events) {
        this.runtime = runtime;
        this.watch = watch;
        this.events = events;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/nodes", "Lists the workers, those that are not active first.")
                        .answers(NodeList.class, this::list),
                Route.post(
                                "/nodes/{name}/drain",
                                "Makes a node finish or hand over its tasks and leave, and waits for that.")
                        .needs(Permission.DRAIN, Access.SOME_FUNCTION)
                        .query(WITHIN)
                        .answers(DrainReport.class, this::drain),
                Route.post("/nodes/{name}/cordon", "Keeps new tasks away from a node.")
                        .answers(ChangedNode.class, request -> change(request, "cordoned", NodeChange.cordon())),
                Route.post("/nodes/{name}/uncordon", "Lets a node take new tasks again.")
                        .answers(ChangedNode.class, request -> change(request, "uncordoned", NodeChange.uncordon())),
                Route.post("/nodes/{name}/labels", "Sets (zone=eu-1) or removes (zone-) labels of a node.")
                        .body(NodeChanges.class)
                        .answers(
                                ChangedNode.class,
                                request ->
                                        change(request, "changed the labels of", typed(request, NodeChange::labels))),
                Route.post("/nodes/{name}/taints", "Sets (spot:NoSchedule) or removes (spot-) taints of a node.")
                        .body(NodeChanges.class)
                        .answers(
                                ChangedNode.class,
                                request ->
                                        change(request, "changed the taints of", typed(request, NodeChange::taints))));
    }

    private NodeList list(ApiRequest request) {
        return new NodeList(
                watch.workers(request.user()).stream()
                        .map(NodeRoutes::row)
                        .sorted(Comparator.comparing((NodeRow row) -> row.state() == ClusterNode.State.ACTIVE
                                        && row.silence().isEmpty()
                                        && row.avoidedBy().isEmpty()
                                        && row.processors()
                                                .filter(ProcessorUsage::stuck)
                                                .isEmpty())
                                .thenComparing(NodeRow::name))
                        .toList(),
                runtime.view().present().stream()
                        .filter(node -> !node.facts().runsCalls())
                        .map(ClusterNode::id)
                        .toList());
    }

    private static NodeRow row(WorkerState worker) {
        ClusterNode member = worker.member();
        return new NodeRow(
                member.id(),
                member.state(),
                worker.isCordoned(),
                worker.silence(),
                member.facts().version(),
                worker.details().release(),
                Instant.ofEpochMilli(member.incarnation()),
                member.endpoints(),
                member.facts().labels(),
                taints(member.facts()),
                worker.activity().map(NodeRoutes::usage),
                worker.activity().flatMap(NodeActivity::certificateExpiry),
                worker.details().application(),
                worker.activity().map(NodeRoutes::failures).orElse(List.of()),
                worker.details().avoidances(),
                worker.activity().flatMap(_ -> worker.details().processors()).map(ProcessorUsage::of),
                worker.activity().isPresent() ? worker.details().limits() : List.of());
    }

    private static List<NodeFailures> failures(NodeActivity activity) {
        return activity.functions().entrySet().stream()
                .map(each -> failures(each.getKey(), each.getValue().ended()))
                .filter(each -> each.failed() > 0)
                .sorted(Comparator.comparingInt(NodeFailures::failedRecently)
                        .reversed()
                        .thenComparing(NodeFailures::function))
                .toList();
    }

    private static NodeFailures failures(String function, FunctionActivity.Ended ended) {
        return new NodeFailures(
                function,
                ended.failedRecently(),
                ended.failed(),
                ended.lastFailure().flatMap(task -> task.ending().failure()));
    }

    private static NodeUsage usage(NodeActivity activity) {
        NodeLoad.Slots slots = activity.slots();
        NodeLoad.Machine machine = activity.machine();
        return new NodeUsage(
                slots.concurrency(),
                slots.taken(),
                slots.queued(),
                machine.cpuLoad() > 0 ? machine.cpuLoad() : 0,
                machine.heapUsedBytes(),
                machine.heapMaxBytes());
    }

    private static List<String> taints(NodeFacts facts) {
        return facts.taints().stream().map(Taint::toString).toList();
    }

    private DrainReport drain(ApiRequest request) throws InterruptedException {
        NodeId node = target(request, Permission.DRAIN);
        DrainReport report =
                result(watch.operator(request.user()).drain(node, Duration.ofSeconds(request.get(WITHIN))));
        events.add("nodes/" + node, request.user().identity() + " drained " + node + ": " + report.summary());
        return report;
    }

    private ChangedNode change(ApiRequest request, String verb, NodeChange change) throws InterruptedException {
        NodeId node = target(request, Permission.ADMINISTER);
        NodeFacts facts = result(watch.operator(request.user()).change(node, change));
        events.add("nodes/" + node, request.user().identity() + " " + verb + " " + node);
        return new ChangedNode(node, facts.labels(), taints(facts));
    }

    private static NodeChange typed(ApiRequest request, Function<List<String>, NodeChange> reader) {
        try {
            return reader.apply(request.body(NodeChanges.class).changes());
        } catch (IllegalArgumentException e) {
            throw ApiException.Kind.INVALID.because(String.valueOf(e.getMessage()));
        }
    }

    private NodeId target(ApiRequest request, Permission permission) {
        WorkerState worker = watch.worker(request.path("name"));
        request.user().require(permission, Access.SOME_FUNCTION, worker.id());
        if (!worker.member().state().isPresent()) {
            throw ApiException.Kind.CONFLICT.because("the node " + worker.id() + " has left or is dead");
        }
        return worker.id();
    }

    private static <R> R result(Outcome<R> outcome) {
        if (outcome instanceof Outcome.Failed<R> failed) {
            throw Inquiry.error(failed.failure());
        }
        return outcome.orThrow();
    }
}
