package dev.hypha.samples.dev;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.samples.workers.WorkerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The screen *Dev cluster* and its routes. It is also a small example of a [ConsolePart].
record DevPart(DevCluster cluster, ClusterRuntime runtime) implements ConsolePart {
    private static final String JOB = """
            name: ranks
            source: {type: rmat, scale: 17, edge-factor: 16, seed: 1}
            algorithm: {name: pagerank, iterations: 20000}
            sink: none
            execution: {workers: WORKERS, partitions: 16}
            checkpoint: {every: 500, store: file, path: 'FOLDER'}
            """;

    private static final QueryParameter<Long> FACTOR =
            QueryParameter.number("factor", "How many times slower; 1 ends it.", 1, 100, 5);

    /// @param job a job file that runs long enough to kill one of its workers
    /// @param stream the job file of a slow stream
    record DevState(String cluster, List<DevWorker> workers, String job, String stream) {}

    record DevWorker(String name, long pid, boolean alive, Optional<String> endpoint) {}

    @Override
    public Optional<Page> page() {
        return Optional.of(Page.of("dev", "Dev cluster", DevPart.class));
    }

    @Override
    public Page.Group pageGroup() {
        return Page.Group.CLUSTER;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/dev", "Lists the worker processes. Only with hypha dev.")
                        .answers(DevState.class, _ -> state()),
                Route.post("/dev/workers/{name}/kill", "Kills the process of a worker. Only with hypha dev.")
                        .answers(DevState.class, this::kill),
                Route.post("/dev/workers/{name}/start", "Starts a worker that has ended. Only with hypha dev.")
                        .answers(DevState.class, this::start),
                Route.post("/dev/workers/{name}/slow", "Makes Shop.charge slower on a worker. Only with hypha dev.")
                        .query(FACTOR)
                        .answers(DevState.class, this::slow));
    }

    private DevState kill(ApiRequest request) throws InterruptedException {
        cluster.kill(request.path("name"));
        return state();
    }

    private DevState slow(ApiRequest request) throws InterruptedException {
        String name = request.path("name");
        if (cluster.processes().stream().noneMatch(each -> each.name().equals(name) && each.isAlive())) {
            throw ApiException.Kind.NOT_FOUND.because(
                    "the dev cluster has no running worker '" + name + "'; GET /dev lists all");
        }
        Call<Void> call = ShopCalls.slowDown(request.get(FACTOR).intValue())
                .on(Placement.ANY.pinnedTo(new NodeId(name)))
                .within(Duration.ofSeconds(10));
        if (runtime.spawn(call).outcome() instanceof Outcome.Failed<Void> failed) {
            throw ApiException.Kind.UNAVAILABLE.because(failed.failure().message());
        }
        return state();
    }

    private DevState start(ApiRequest request) throws InterruptedException {
        try {
            cluster.restart(request.path("name"));
            return state();
        } catch (IOException e) {
            throw ApiException.Kind.UNAVAILABLE.because(String.valueOf(e.getMessage()));
        }
    }

    private DevState state() {
        List<DevWorker> workers = cluster.processes().stream().map(this::worker).toList();
        return new DevState(
                DevCluster.NAME,
                workers,
                JOB.replace("WORKERS", Integer.toString(workers.size()))
                        .replace("FOLDER", cluster.folder().toString().replace("'", "''")),
                ShopLoad.stream(cluster.folder()));
    }

    private DevWorker worker(WorkerProcess process) {
        return new DevWorker(
                process.name(),
                process.pid(),
                process.isAlive(),
                runtime.view()
                        .node(new NodeId(process.name()))
                        .flatMap(node -> node.endpoints().stream().findFirst()));
    }
}
