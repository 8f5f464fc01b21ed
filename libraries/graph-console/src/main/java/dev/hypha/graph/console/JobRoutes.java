package dev.hypha.graph.console;

import dev.hypha.DistributedRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobNotes;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// The routes of graph jobs.
///
/// The console checks the user and then calls with its own rights. A master or a job that ran on behalf of a user would
/// stop when that user is removed from the policy.
final class JobRoutes {
    /// The functions that `hypha job` calls, so that a user needs the same rights here.
    private static final String SERVE = "dev.hypha.graph.serve";

    private static final String START_MASTER = "dev.hypha.graph.start-master";

    private static final QueryParameter<String> NAME =
            QueryParameter.text("name", "A part of the job's name, in any letter case.");
    private static final QueryParameter<List<JobStatus.State>> STATE =
            QueryParameter.choices("state", "The states to list.", JobStatus.State.class);

    private final DistributedRuntime runtime;
    private final JobWatch watch;
    private final ConsolePart.Events events;

    /// @param stale why the list is old, if it is
    record JobList(List<JobRow> jobs, int total, Optional<String> stale) {}

    record JobLogs(List<String> lines) {}

    record JobEvents(List<JobEvent> events) {}

    record JobMetrics(List<JobHistory.JobPoint> points) {}

    record JobWorkers(List<WorkerStatus> workers) {}

    /// @param partitions those of each worker, by its number
    record JobCheck(
            String name,
            List<ExecutionPlan.Stage> stages,
            Map<Integer, List<Integer>> partitions,
            List<String> notes) {}

    record MasterStore(Optional<String> store, Optional<Map<String, String>> options) {}

    JobRoutes(DistributedRuntime runtime, JobWatch watch, ConsolePart.Events events) {
        this.runtime = runtime;
        this.watch = watch;
        this.events = events;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/jobs", "Lists graph jobs, unfinished ones first.")
                        .query(NAME, STATE, QueryParameter.LIMIT)
                        .answers(JobList.class, this::list),
                changing("/jobs", "Starts the job of a job file, in YAML or JSON.")
                        .body(String.class)
                        .keyed()
                        .answers(JobRow.class, translated(this::submit)),
                changing("/job-check", "Checks a job file and returns its plan, without running it.")
                        .body(String.class)
                        .answers(JobCheck.class, translated(JobRoutes::check)),
                reading(
                        "",
                        "Returns the state and the progress of a job.",
                        JobRow.class,
                        job -> JobRow.of(job.status())),
                reading(
                        "/explain",
                        "Says whether a job moves, and what a crash would cost.",
                        JobExplanation.class,
                        JobDiagnosis::explain),
                reading("/logs", "Returns the log of a job.", JobLogs.class, job -> new JobLogs(job.log())),
                reading(
                        "/events",
                        "Returns the timeline of a job: checkpoints, losses, recoveries.",
                        JobEvents.class,
                        job -> new JobEvents(job.events())),
                reading(
                        "/metrics",
                        "Returns the supersteps, active vertices and messages of a job over time.",
                        JobMetrics.class,
                        job -> new JobMetrics(job.points())),
                wish(JobWish.PAUSE, "Pauses a job after the current superstep."),
                wish(JobWish.RESUME, "Resumes a job that is paused, has failed or was cancelled."),
                wish(JobWish.CANCEL, "Ends a job without results."),
                Route.get("/job-workers", "Lists the nodes that run workers of jobs, and their slots.")
                        .answers(JobWorkers.class, translated(_ -> new JobWorkers(GraphCluster.workers(runtime)))),
                Route.post("/job-master", "Starts a master of jobs with a store, if there is none.")
                        .needs(Permission.CALL, START_MASTER)
                        .body(MasterStore.class)
                        .answers(JobWorkers.class, translated(this::startMaster)));
    }

    private static Route.Builder changing(String path, String summary) {
        return Route.post(path, summary).needs(Permission.CALL, SERVE);
    }

    private <T extends Record> Route reading(
            String path, String summary, Class<T> answer, Function<JobHistory, T> view) {
        return Route.get("/jobs/{id}" + path, summary)
                .answers(answer, translated(request -> view.apply(watch.find(request.path("id")))));
    }

    private Route wish(JobWish wish, String summary) {
        String verb = wish.name().toLowerCase(Locale.ROOT);
        return changing("/jobs/{id}/" + verb, summary).answers(JobRow.class, translated(request -> {
            JobStatus status = watch.find(request.path("id")).job().request(wish);
            if (wish.isTooLateFor(status.state())) {
                throw ApiException.Kind.CONFLICT.because(
                        "the job " + status.id() + " has ended already: " + status.line());
            }
            return changed(request, "asked to " + verb, status);
        }));
    }

    private JobList list(ApiRequest request) {
        List<JobStatus.State> states = request.get(STATE);
        String name = request.get(NAME).toLowerCase(Locale.ROOT);
        List<JobStatus> found = watch.jobs().stream()
                .map(JobHistory::status)
                .filter(job -> (states.isEmpty() || states.contains(job.state()))
                        && job.name().toLowerCase(Locale.ROOT).contains(name))
                .toList();
        return new JobList(
                found.stream()
                        .limit(request.get(QueryParameter.LIMIT))
                        .map(JobRow::of)
                        .toList(),
                found.size(),
                watch.stale());
    }

    private JobRow submit(ApiRequest request) throws InterruptedException {
        JobSpec spec = JobFile.parse(request.text());
        String key = request.idempotencyKey().orElseGet(() -> UUID.randomUUID().toString());
        return changed(
                request, "submitted", GraphCluster.submit(runtime, spec, key).status());
    }

    private JobRow changed(ApiRequest request, String verb, JobStatus status) throws InterruptedException {
        events.add("jobs/" + status.id(), request.user().identity() + " " + verb + " the job " + status.name());
        return JobRow.of(watch.record(status, System.nanoTime()).status());
    }

    private static JobCheck check(ApiRequest request) {
        JobSpec spec = JobFile.parse(request.text());
        ExecutionPlan plan = ExecutionPlan.of(spec);
        return new JobCheck(
                spec.name(),
                plan.stages(),
                plan.partitions(),
                JobNotes.onSink(spec).stream().toList());
    }

    private JobWorkers startMaster(ApiRequest request) throws InterruptedException {
        MasterStore wanted = request.body(MasterStore.class);
        GraphCluster.startMaster(
                runtime,
                new MasterSettings(
                        wanted.store().orElse("memory"), wanted.options().orElse(Map.of())));
        return new JobWorkers(GraphCluster.workers(runtime));
    }

    /// Gives the errors of graph jobs their HTTP statuses.
    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (GraphException e) {
                ApiException.Kind kind = switch (e.kind()) {
                    case SPECIFICATION, SOURCE, SINK -> ApiException.Kind.INVALID;
                    case MASTER -> ApiException.Kind.UNAVAILABLE;
                    case JOB, OTHER_MASTER, CHECKPOINT, FAILED, CANCELLED -> ApiException.Kind.CONFLICT;
                };
                throw kind.because(String.valueOf(e.getMessage()));
            }
        };
    }
}
