package dev.hypha.stream.console;

import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.security.Permission;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.StreamStatus.State;
import dev.hypha.stream.SubmittedStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/// The routes of streams.
///
/// A user needs the right to call the functions that `hypha job` calls for the same purpose. The console then calls
/// with its own rights, so that a stream outlasts the removal of that user from the policy.
final class StreamRoutes {
    private static final String FUNCTIONS = "dev.hypha.stream.";

    private static final QueryParameter<String> NAME =
            QueryParameter.text("name", "A part of the stream's name, in any letter case.");
    private static final QueryParameter<List<State>> STATE =
            QueryParameter.choices("state", "The states to list.", State.class);

    private final DistributedRuntime runtime;
    private final StreamWatch watch;
    private final ConsolePart.Events events;

    /// @param stale why the list is old, if it is
    record StreamList(List<StreamRow> jobs, int total, Optional<String> stale) {}

    record StreamLogs(List<String> lines) {}

    record JobFileKind(String kind) {}

    record StreamChange(
            Optional<Integer> workers,
            Optional<List<String>> dropState,
            Optional<Long> acceptDuplicates,
            Optional<Boolean> resetEventTime) {
        boolean isEmpty() {
            return workers.isEmpty()
                    && dropState.isEmpty()
                    && acceptDuplicates.isEmpty()
                    && !resetEventTime.orElse(false);
        }

        StreamSpec apply(StreamSpec spec) {
            StreamSpec staffed = workers.map(spec::workers).orElse(spec);
            StreamSpec pruned = dropState.map(staffed::dropState).orElse(staffed);
            StreamSpec accepting =
                    acceptDuplicates.map(pruned::acceptDuplicatesFrom).orElse(pruned);
            return resetEventTime.orElse(false) ? accepting.resetEventTime() : accepting;
        }
    }

    record SavepointName(String name) {}

    record Savepoint(String name, long checkpoint) {}

    record Savepoints(List<String> savepoints) {}

    StreamRoutes(DistributedRuntime runtime, StreamWatch watch, ConsolePart.Events events) {
        this.runtime = runtime;
        this.watch = watch;
        this.events = events;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/job-kind", "Says whether a job file describes a graph job or a stream.")
                        .forAnyUser()
                        .body(String.class)
                        .answers(
                                JobFileKind.class,
                                request -> new JobFileKind(StreamSpec.isStream(request.text()) ? "stream" : "graph")),
                calling("check", "/stream-check", "Returns the steps of a stream, and which stored state fits them.")
                        .body(String.class)
                        .answers(
                                StreamCheck.class,
                                translated(request -> StreamCheck.of(
                                        StreamCluster.dryRun(runtime, StreamSpec.parse(request.text()))))),
                calling("serve", "/streams", "Starts the stream of a job file, in YAML or JSON.")
                        .body(String.class)
                        .keyed()
                        .answers(StreamRow.class, translated(this::submit)),
                Route.get("/streams", "Lists streams, unfinished ones first.")
                        .query(NAME, STATE, QueryParameter.LIMIT)
                        .answers(StreamList.class, this::list),
                Route.get("/streams/{id}", "Returns the state of a stream, its steps, and what it waits for.")
                        .answers(
                                StreamRow.class, translated(request -> StreamRow.of(watch.status(request.path("id"))))),
                Route.get("/streams/{id}/logs", "Returns the log of a stream.")
                        .answers(
                                StreamLogs.class,
                                translated(request ->
                                        new StreamLogs(job(request).log(0).lines()))),
                calling("serve", "/streams/{id}/pause", "Asks a stream to store its state and pause.")
                        .answers(StreamRow.class, translated(this::pause)),
                calling("serve", "/streams/{id}/resume", "Resumes a paused, failed or cancelled stream.")
                        .body(StreamChange.class)
                        .answers(StreamRow.class, translated(this::resume)),
                calling("serve", "/streams/{id}/cancel", "Asks a stream to store its state and end.")
                        .answers(StreamRow.class, translated(this::cancel)),
                Route.get("/streams/{id}/savepoints", "Lists the savepoints in the store of a stream.")
                        .answers(
                                Savepoints.class,
                                translated(
                                        request -> new Savepoints(job(request).savepoints()))),
                calling("savepoint", "/streams/{id}/savepoints", "Copies the newest checkpoint under a name.")
                        .body(SavepointName.class)
                        .answers(Savepoint.class, translated(this::save)),
                calling("savepoints", "/streams/{id}/savepoints/{name}/delete", "Deletes a savepoint.")
                        .answers(Savepoints.class, translated(this::delete)));
    }

    private static Route.Builder calling(String function, String path, String summary) {
        return Route.post(path, summary).needs(Permission.CALL, FUNCTIONS + function);
    }

    private SubmittedStream job(ApiRequest request) throws InterruptedException {
        return watch.find(request.path("id"));
    }

    private SubmittedStream jobUnless(ApiRequest request, State... tooLate) throws InterruptedException {
        SubmittedStream job = job(request);
        StreamStatus status = job.status();
        if (List.of(tooLate).contains(status.state())) {
            throw ApiException.Kind.CONFLICT.because("the job " + job.id() + " has ended already: " + status.line());
        }
        return job;
    }

    private StreamList list(ApiRequest request) {
        List<State> states = request.get(STATE);
        String name = request.get(NAME).toLowerCase(Locale.ROOT);
        List<StreamRow> found = watch.streams().stream()
                .map(ObservedStream::status)
                .filter(job -> states.isEmpty() || states.contains(job.state()))
                .filter(job -> job.name().toLowerCase(Locale.ROOT).contains(name))
                .map(StreamRow::of)
                .toList();
        return new StreamList(
                found.stream().limit(request.get(QueryParameter.LIMIT)).toList(), found.size(), watch.stale());
    }

    private StreamRow submit(ApiRequest request) throws InterruptedException {
        request.user().require(Permission.CALL, FUNCTIONS + "check");
        String key = request.idempotencyKey().orElseGet(() -> UUID.randomUUID().toString());
        return changed(
                request,
                "submitted",
                StreamCluster.submit(runtime, StreamSpec.parse(request.text()), key)
                        .status());
    }

    private StreamRow pause(ApiRequest request) throws InterruptedException {
        return changed(request, "asked to pause", job(request).pause());
    }

    private StreamRow cancel(ApiRequest request) throws InterruptedException {
        return changed(
                request,
                "asked to cancel",
                jobUnless(request, State.DONE, State.FAILED).cancel());
    }

    private StreamRow resume(ApiRequest request) throws InterruptedException {
        StreamChange change = request.body(StreamChange.class);
        if (!change.isEmpty()) {
            request.user().require(Permission.CALL, FUNCTIONS + "check");
        }
        SubmittedStream job = jobUnless(request, State.DONE);
        return changed(request, "asked to resume", change.isEmpty() ? job.resume() : job.resume(change::apply));
    }

    private StreamRow changed(ApiRequest request, String verb, StreamStatus status) {
        tell(request, status.id(), verb + " the job " + status.name());
        watch.record(status, System.nanoTime());
        return StreamRow.of(status);
    }

    private Savepoint save(ApiRequest request) throws InterruptedException {
        String name = request.body(SavepointName.class).name();
        SubmittedStream job = job(request);
        long checkpoint = job.savepoint(name);
        tell(request, job.id(), "made the savepoint " + name);
        return new Savepoint(name, checkpoint);
    }

    private Savepoints delete(ApiRequest request) throws InterruptedException {
        SubmittedStream job = job(request);
        job.deleteSavepoint(request.path("name"));
        tell(request, job.id(), "deleted the savepoint " + request.path("name"));
        return new Savepoints(job.savepoints());
    }

    private void tell(ApiRequest request, String id, String deed) {
        events.add(ObservedStream.link(id), request.user().identity() + " " + deed);
    }

    /// Gives the errors of streams their HTTP statuses.
    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (StreamException e) {
                ApiException.Kind kind = switch (e.kind()) {
                    case PROGRAM, DELIVERY -> ApiException.Kind.INVALID;
                    case STATE, CHECKPOINT, INPUT, FAILED -> ApiException.Kind.CONFLICT;
                    case REQUEST -> isUnanswered(e) ? ApiException.Kind.UNAVAILABLE : ApiException.Kind.CONFLICT;
                };
                throw kind.because(e.getMessage());
            }
        };
    }

    /// Whether no master has answered, or a call has failed with a code of the runtime.
    static boolean isUnanswered(StreamException failure) {
        return failure.getCause() instanceof CallFailedException
                || (failure.getCause() instanceof JobException cause && cause.kind() == JobException.Kind.MASTER);
    }
}
