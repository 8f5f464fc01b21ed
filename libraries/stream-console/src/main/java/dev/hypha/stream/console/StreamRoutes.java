package dev.hypha.stream.console;

import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobUser;
import dev.hypha.security.Permission;
import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.StreamStatus.State;
import dev.hypha.stream.SubmittedStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/// The routes of streams.
///
/// A user needs the right to call the functions that `hypha job` calls for the same purpose. Each request then names
/// the user to the node that carries it out, which decides by its own policy, and makes the user the owner.
final class StreamRoutes {
    private static final String FUNCTIONS = "dev.hypha.stream.";
    private static final String SERVE = FUNCTIONS + "serve";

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
                seeing("/streams", "Lists streams, unfinished ones first.")
                        .query(NAME, STATE, QueryParameter.LIMIT)
                        .answers(StreamList.class, translated(this::list)),
                seeing("/streams/{id}", "Returns the state of a stream, its steps, and what it waits for.")
                        .answers(StreamRow.class, translated(this::status)),
                seeing("/streams/{id}/logs", "Returns the log of a stream.")
                        .answers(
                                StreamLogs.class,
                                translated(request ->
                                        new StreamLogs(seen(request).log(0).lines()))),
                calling("serve", "/streams/{id}/pause", "Asks a stream to store its state and pause.")
                        .answers(StreamRow.class, translated(this::pause)),
                calling("serve", "/streams/{id}/resume", "Resumes a paused, failed or cancelled stream.")
                        .body(StreamChange.class)
                        .answers(StreamRow.class, translated(this::resume)),
                calling("serve", "/streams/{id}/cancel", "Asks a stream to store its state and end.")
                        .answers(StreamRow.class, translated(this::cancel)),
                Route.post("/streams/{id}/take-over", "Makes the user the owner of a stream.")
                        .needs(Permission.ADMINISTER, SERVE)
                        .answers(StreamRow.class, translated(this::takeOver)),
                seeing("/streams/{id}/savepoints", "Lists the savepoints in the store of a stream.")
                        .answers(
                                Savepoints.class,
                                translated(
                                        request -> new Savepoints(seen(request).savepoints()))),
                calling("savepoint", "/streams/{id}/savepoints", "Copies the newest checkpoint under a name.")
                        .body(SavepointName.class)
                        .answers(Savepoint.class, translated(this::save)),
                calling("savepoints", "/streams/{id}/savepoints/{name}/delete", "Deletes a savepoint.")
                        .answers(Savepoints.class, translated(this::delete)));
    }

    private static Route.Builder calling(String function, String path, String summary) {
        return Route.post(path, summary).needs(Permission.CALL, FUNCTIONS + function);
    }

    /// Begins a route whose handler calls [#readsAll].
    private static Route.Builder seeing(String path, String summary) {
        return Route.get(path, summary).forAnyUser();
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

    private SubmittedStream seen(ApiRequest request) throws InterruptedException {
        var _ = readsAll(request);
        return job(request);
    }

    private StreamRow status(ApiRequest request) throws InterruptedException {
        return StreamRow.of(
                readsAll(request)
                        ? watch.status(request.path("id"))
                        : job(request).statusWithOwner());
    }

    private StreamRow takeOver(ApiRequest request) throws InterruptedException {
        SubmittedStream job = job(request);
        return changed(request, "took over", job, job.takeOver().status());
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

    private StreamList list(ApiRequest request) throws InterruptedException {
        List<State> states = request.get(STATE);
        String name = request.get(NAME).toLowerCase(Locale.ROOT);
        List<StreamRow> found = (readsAll(request) ? watch.owned() : StreamCluster.jobsWithOwners(runtime))
                .stream()
                        .sorted(Comparator.comparing(OwnedStream::status, StreamWatch.ORDER))
                        .map(StreamRow::of)
                        .filter(job -> states.isEmpty() || states.contains(job.state()))
                        .filter(job -> job.name().toLowerCase(Locale.ROOT).contains(name))
                        .toList();
        return new StreamList(
                found.stream().limit(request.get(QueryParameter.LIMIT)).toList(), found.size(), watch.stale());
    }

    private StreamRow submit(ApiRequest request) throws InterruptedException {
        request.user().require(Permission.CALL, FUNCTIONS + "check");
        String key = request.idempotencyKey().orElseGet(() -> UUID.randomUUID().toString());
        SubmittedStream job = StreamCluster.submit(runtime, StreamSpec.parse(request.text()), key);
        return changed(request, "submitted", job, job.status());
    }

    private StreamRow pause(ApiRequest request) throws InterruptedException {
        SubmittedStream job = job(request);
        return changed(request, "asked to pause", job, job.pause());
    }

    private StreamRow cancel(ApiRequest request) throws InterruptedException {
        SubmittedStream job = jobUnless(request, State.DONE, State.FAILED);
        return changed(request, "asked to cancel", job, job.cancel());
    }

    private StreamRow resume(ApiRequest request) throws InterruptedException {
        StreamChange change = request.body(StreamChange.class);
        if (!change.isEmpty()) {
            request.user().require(Permission.CALL, FUNCTIONS + "check");
        }
        SubmittedStream job = jobUnless(request, State.DONE);
        return changed(request, "asked to resume", job, change.isEmpty() ? job.resume() : job.resume(change::apply));
    }

    private StreamRow changed(ApiRequest request, String verb, SubmittedStream job, StreamStatus status)
            throws InterruptedException {
        tell(request, status.id(), verb + " the job " + status.name());
        long answered = System.nanoTime();
        OwnedStream owned = new OwnedStream(status, job.statusWithOwner().owner());
        watch.record(owned, answered);
        return StreamRow.of(owned);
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

    /// Makes the requests of a handler for its user, and gives their errors HTTP statuses.
    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return JobUser.call(request.user().identity(), () -> handler.handle(request));
            } catch (StreamException e) {
                JobException.denial(e).ifPresent(why -> {
                    throw ApiException.Kind.DENIED.because(why);
                });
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
