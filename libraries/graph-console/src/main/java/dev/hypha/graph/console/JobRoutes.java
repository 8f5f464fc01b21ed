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
import dev.hypha.graph.OwnedJob;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobUser;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// The routes of graph jobs.
///
/// The console checks the user by its own policy. Each request then names the user to the node that carries it out,
/// which decides by the nodes' policy, and makes the user the owner.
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
                        .forAnyUser()
                        .query(NAME, STATE, QueryParameter.LIMIT)
                        .answers(JobList.class, translated(this::list)),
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
                        job -> JobRow.of(job.owned())),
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
                Route.post("/jobs/{id}/take-over", "Makes the user the owner of a job.")
                        .needs(Permission.ADMINISTER, SERVE)
                        .answers(
                                JobRow.class,
                                translated(request -> changed(
                                        request,
                                        "took over",
                                        watch.find(request.path("id")).job().takeOver()))),
                Route.get("/job-workers", "Lists the nodes that run workers of jobs, and their slots.")
                        .forAnyUser()
                        .answers(JobWorkers.class, translated(this::workers)),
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
        return Route.get("/jobs/{id}" + path, summary).forAnyUser().answers(answer, translated(request -> {
            String id = request.path("id");
            return view.apply(readsAll(request) ? watch.find(id) : watch.ask(id));
        }));
    }

    /// Whether the console's copy may answer a user. For other users, the master says what they see.
    private static boolean readsAll(ApiRequest request) {
        try {
            request.user().require(Permission.READ_STATE, SERVE);
            return true;
        } catch (ApiException denied) {
            try {
                request.user().require(Permission.CALL, SERVE);
                return false;
            } catch (ApiException alsoDenied) {
                throw denied;
            }
        }
    }

    private JobWorkers workers(ApiRequest request) throws InterruptedException {
        var _ = readsAll(request);
        return new JobWorkers(GraphCluster.workers(runtime));
    }

    private Route wish(JobWish wish, String summary) {
        String verb = wish.name().toLowerCase(Locale.ROOT);
        return changing("/jobs/{id}/" + verb, summary).answers(JobRow.class, translated(request -> {
            SubmittedJob job = watch.find(request.path("id")).job();
            JobStatus status = job.request(wish);
            if (wish.isTooLateFor(status.state())) {
                throw ApiException.Kind.CONFLICT.because(
                        "the job " + status.id() + " has ended already: " + status.line());
            }
            return changed(
                    request,
                    "asked to " + verb,
                    new OwnedJob(status, job.statusWithOwner().owner()));
        }));
    }

    private JobList list(ApiRequest request) throws InterruptedException {
        List<JobStatus.State> states = request.get(STATE);
        String name = request.get(NAME).toLowerCase(Locale.ROOT);
        Optional<List<String>> seen = readsAll(request)
                ? Optional.empty()
                : Optional.of(
                        GraphCluster.jobs(runtime).stream().map(JobStatus::id).toList());
        List<JobRow> found = watch.jobs().stream()
                .map(job -> JobRow.of(job.owned()))
                .filter(job -> seen.map(ids -> ids.contains(job.id())).orElse(true))
                .filter(job -> (states.isEmpty() || states.contains(job.state()))
                        && job.name().toLowerCase(Locale.ROOT).contains(name))
                .toList();
        return new JobList(
                found.stream().limit(request.get(QueryParameter.LIMIT)).toList(), found.size(), watch.stale());
    }

    private JobRow submit(ApiRequest request) throws InterruptedException {
        JobSpec spec = JobFile.parse(request.text());
        String key = request.idempotencyKey().orElseGet(() -> UUID.randomUUID().toString());
        return changed(
                request, "submitted", GraphCluster.submit(runtime, spec, key).statusWithOwner());
    }

    private JobRow changed(ApiRequest request, String verb, OwnedJob job) throws InterruptedException {
        JobStatus status = job.status();
        events.add("jobs/" + status.id(), request.user().identity() + " " + verb + " the job " + status.name());
        return JobRow.of(watch.record(job, System.nanoTime()).owned());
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

    /// Makes the requests of a handler for its user, and gives their errors HTTP statuses.
    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return JobUser.call(request.user().identity(), () -> handler.handle(request));
            } catch (GraphException e) {
                JobException.denial(e).ifPresent(why -> {
                    throw ApiException.Kind.DENIED.because(why);
                });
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
