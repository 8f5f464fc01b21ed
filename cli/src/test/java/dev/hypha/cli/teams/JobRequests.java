package dev.hypha.cli.teams;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.internal.cluster.GraphPlan;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobChange;
import dev.hypha.jobs.internal.JobKind;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.stream.internal.cluster.Messages;
import dev.hypha.stream.internal.cluster.StreamPlan;
import dev.hypha.testkit.internal.Await;
import java.lang.reflect.Method;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

/// Makes the requests that the rows of [JobRows] name. The jobs and files that they concern are those of
/// `orders`. Methods return whether a request was allowed, and fail if it has another error.
final class JobRequests {
    private static final List<String> CALLS = List.of(
            "dev.hypha.stream.StreamFunctionsCalls",
            "dev.hypha.graph.internal.cluster.JobFunctionsCalls",
            "dev.hypha.graph.internal.cluster.EngineFunctionsCalls",
            "dev.hypha.graph.internal.cluster.BucketFunctionsCalls");

    private final TeamCluster cluster;
    private final ClusterRuntime node;
    private final StoreSettings store;

    JobRequests(TeamCluster cluster, ClusterRuntime node) throws InterruptedException {
        this.cluster = cluster;
        this.node = node;
        this.store = new StoreSettings(
                "file", Map.of("path", cluster.folder("records").toString()));
        GraphCluster.startMaster(node, new MasterSettings(store.store(), store.options()));
        StreamCluster.startMaster(node, store.store(), store.options());
    }

    private static JobKind kind(String name) {
        return ServiceLoader.load(JobKind.Provider.class).stream()
                .map(each -> each.get().kind())
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private String graphFile(String name, int iterations) {
        return "{name: %s, source: {type: rmat, scale: 3}, algorithm: {name: pagerank, iterations: %d},"
                        .formatted(name, iterations)
                + " sink: {type: files, path: '" + cluster.folder("orders").resolve(name) + "'}}";
    }

    /// Submits a job that does not end, and pauses it.
    JobView submit(String kind, String name) throws Exception {
        ClusterRuntime orders = cluster.client("orders");
        if (kind.equals("graph")) {
            JobSpec spec = JobFile.parse(graphFile(name, 999_999_999));
            JobStatus job = GraphCluster.submit(orders, spec).pause();
            JobView view = view(kind, job.id());
            return new JobView(
                    view.id(),
                    name,
                    view.state(),
                    view.submitted(),
                    0,
                    view.news(),
                    view.end(),
                    Optional.of(new GraphPlan(spec)),
                    view.owner());
        }
        SubmittedStream stream = StreamCluster.submit(orders, cluster.stream(name, "orders"));
        Await.until(() -> stream.status().progress().checkpoint() > 0);
        return view(kind, stream.pause().id());
    }

    private JobView view(String kind, String id) throws InterruptedException {
        return view(node, kind, id);
    }

    JobView view(ClusterRuntime asker, String kind, String id) throws InterruptedException {
        return new MasterClient(asker, kind(kind))
                .jobs(new MasterRequest.Jobs(id), Duration.ofMinutes(1))
                .getFirst();
    }

    boolean toMaster(String kind, JobView job, String row, String caller) throws Exception {
        String submission = job.id().substring(job.name().length() + 1);
        MasterRequest request = switch (row) {
            case "Who" -> new MasterRequest.Who();
            case "Workers" -> new MasterRequest.Workers();
            case "Jobs" -> new MasterRequest.Jobs("");
            case "Jobs one" -> new MasterRequest.Jobs(job.id());
            case "Logs" -> new MasterRequest.Logs(job.id(), 0);
            case "Submit new" -> new MasterRequest.Submit(submission, shortJob(job, "of-" + caller));
            case "Submit again" ->
                new MasterRequest.Submit(submission, job.plan().orElseThrow());
            case "TakeOver" -> new MasterRequest.TakeOver(job.id());
            default -> new MasterRequest.Change(job.id(), JobChange.valueOf(row.substring("Change ".length())));
        };
        return switch (answer(kind(kind).ask(request, Optional.empty()), caller)) {
            case MasterAnswer.Refused(String message) -> refused(message);
            case MasterAnswer.Jobs(List<JobView> jobs)
            when row.equals("Jobs") -> jobs.stream().anyMatch(each -> each.id().equals(job.id()));
            default -> true;
        };
    }

    private static JobPlan shortJob(JobView like, String name) {
        return like.plan().orElseThrow() instanceof StreamPlan it
                ? new StreamPlan(
                        name,
                        "{name: " + name + ", program: {name: ticks, events: 1}}",
                        it.submission(),
                        it.delivery(),
                        it.staffing(),
                        StoreSettings.IN_MEMORY)
                : new GraphPlan(JobFile.parse("{name: " + name + ", source: {type: rmat, scale: 3}, algorithm: wcc}"));
    }

    private <A> MasterAnswer answer(JobKind.Question<A> question, String caller) throws Exception {
        try {
            return question.reading()
                    .apply(cluster.client(caller).spawn(question.call()).join());
        } catch (CallFailedException e) {
            return new MasterAnswer.Refused(e.getMessage());
        }
    }

    private static boolean refused(String message) {
        assertHas(message, "HYP-AUTH-001");
        return false;
    }

    boolean toFunction(JobView stream, String row, String caller) throws Exception {
        String function = row.split(" ", 2)[0];
        JobKind kind = kind(function.contains("graph") ? "graph" : "stream");
        StreamPlan plan = (StreamPlan) stream.plan().orElseThrow();
        Call<?> call = switch (row.substring(row.lastIndexOf('.') + 1)) {
            case "start-master" -> kind.startMaster(store);
            case "admit" -> kind.admitAhead(TeamCluster.identity("orders"), false, List.of());
            case "check-buckets" -> call(function, JobFile.parse(graphFile("checked", 1)));
            case "check" -> call(function, plan.spec(), plan.submission());
            case "savepoint" -> call(function, Messages.write(plan), "of-" + caller);
            case "savepoints list" -> call(function, Messages.write(plan), List.of());
            case "savepoints delete" -> call(function, Messages.write(plan), List.of("of-" + caller));
            default -> throw new AssertionError("nothing makes the request " + row);
        };
        return !(cluster.client(caller).spawn(call).outcome() instanceof Outcome.Failed<?> failed)
                || failed.failure().message().contains("HYP-BUCKET-002") // it is admitted, and finds no keys
                || refused(failed.failure().code() + " " + failed.failure().message());
    }

    /// The generated method that makes calls of a function. Most are not public.
    private static Method maker(String function) throws ClassNotFoundException {
        String[] parts = function.split("\\.", -1);
        String name = Map.of("check-buckets", "check").getOrDefault(parts[3], parts[3].replace("-", ""));
        for (String type : CALLS) {
            for (Method method : Class.forName(type).getDeclaredMethods()) {
                if (type.contains(parts[2]) && method.getName().equalsIgnoreCase(name)) {
                    method.setAccessible(true);
                    return method;
                }
            }
        }
        throw new AssertionError("no class makes calls of " + function);
    }

    private static Call<?> call(String function, Object... arguments) throws ReflectiveOperationException {
        return (Call<?>) maker(function).invoke(null, arguments);
    }

    /// Why a call of a function of nodes fails.
    String refusalOf(String function, String caller) throws Exception {
        DriverId driver = new DriverId("none", 1);
        Map<String, Object> samples = Map.of(
                "String",
                "",
                "int",
                1,
                "DriverId",
                driver,
                "DriverOrder",
                DriverOrder.STOP,
                "MasterSettings",
                MasterSettings.IN_MEMORY,
                "JobSpec",
                JobFile.parse(graphFile("none", 1)));
        Call<?> call = function.equals("dev.hypha.graph.coordinate")
                ? kind("graph")
                        .ask(new MasterRequest.Leave(new NodeId("none")), Optional.empty())
                        .call()
                : call(
                        function,
                        Stream.of(maker(function).getParameterTypes())
                                .map(type -> samples.get(type.getSimpleName()))
                                .toArray());
        ClusterRuntime client = cluster.client(caller);
        return assertThrows(CallFailedException.class, () -> client.spawn(call).join(), function)
                .getMessage();
    }

    boolean toConsole(String id, String row, String caller) throws Exception {
        String[] words = row.split(" ", 2);
        String body = switch (row) {
            case "POST /jobs", "POST /job-check" -> graphFile("posted-" + caller, 1);
            case "POST /streams", "POST /stream-check", "POST /job-kind" ->
                cluster.streamFile("posted-" + caller, "orders", "ticks, events: 1");
            case "POST /job-master" ->
                "{\"store\": \"file\", \"options\": {\"path\": \"%s\"}}"
                        .formatted(store.options().get("path").replace("\\", "\\\\"));
            case "POST /streams/{id}/savepoints" -> "{\"name\": \"by-" + caller + "\"}";
            default -> "";
        };
        String path = words[1].replace("{id}", id).replace("{name}", "by-" + caller);
        HttpResponse<String> answer = cluster.ask(caller, words[0], path, body);
        assertTrue(
                Set.of(200, 403, 404).contains(answer.statusCode()),
                () -> row + " by " + caller + ": " + answer.body());
        boolean isList = row.equals("GET /jobs") || row.equals("GET /streams");
        return answer.statusCode() == 200 && (!isList || answer.body().contains(id));
    }
}
