package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The routes of durable calls. Ids are in queries and bodies, because proxies change paths with slashes and dots.
///
/// The console's policy is checked here. The nodes check their own too, because each request names its user.
record DurableRoutes(DurableOperator operator, ConsolePart.Events events) {
    private static final QueryParameter<List<CallState>> STATE =
            QueryParameter.choices("state", "The states to list.", CallState.class);
    private static final QueryParameter<String> FUNCTION =
            QueryParameter.text("function", "The whole name of the function.");
    private static final QueryParameter<String> PREFIX = QueryParameter.text("prefix", "The beginning of the ids.");
    private static final QueryParameter<String> AFTER =
            QueryParameter.text("after", "The field next of the previous page.");
    private static final QueryParameter<Long> LIMIT =
            QueryParameter.number("limit", "The maximum number of calls.", 1, 1_000, 100);
    private static final QueryParameter<String> ID = QueryParameter.text("id", "The id of the call or of a step.");

    record DurableStore(
            boolean configured,
            Map<String, Long> calls,
            Duration oldestDueSeconds,
            List<String> workers,
            List<String> paused,
            List<DurableSchedule> schedules,
            List<DurableLimit> limits) {}

    record DurableSchedule(
            String name,
            String expression,
            String zone,
            String function,
            Instant next,
            Optional<String> lastId,
            Optional<Instant> pausedSince) {
        static DurableSchedule of(DurableOperator.Schedule it, Map<String, Instant> paused) {
            return new DurableSchedule(
                    it.name(),
                    it.expression(),
                    it.zone(),
                    it.function(),
                    it.next(),
                    it.lastId(),
                    Optional.ofNullable(paused.get(it.name())));
        }
    }

    record DurableLimit(String name, String text) {}

    record DurableCalls(List<CallStatus> calls, Optional<String> next) {}

    record DurableId(String id) {}

    record DurableSignal(String id, String name, String json) {}

    record DurableFunction(String function) {}

    /// The answer to an order.
    ///
    /// @param changed false if the order had no effect
    record DurableChange(boolean changed) {}

    /// Whether a failure only says that no worker has a store.
    static boolean meansNoStore(DurableException failure) {
        return failure.code().equals("HYP-DUR-001");
    }

    List<Route> routes() {
        return List.of(
                Route.get("/durable", "Counts the durable calls, and lists schedules, limits and pauses.")
                        .answers(DurableStore.class, translated(this::store)),
                Route.get("/durable/calls", "Lists durable calls, the latest first.")
                        .query(STATE, FUNCTION, PREFIX, AFTER, LIMIT)
                        .answers(DurableCalls.class, translated(this::list)),
                Route.get("/durable/call", "Describes a durable call: why it waits, its failure and its steps.")
                        .query(ID)
                        .answers(
                                DurableDetails.class,
                                translated(request ->
                                        DurableDetails.of(details(request, request.get(ID)), published(request)))),
                Route.get("/durable/timeline", "Lists the steps, waits and compensations of a call with their times.")
                        .query(ID)
                        .answers(
                                DurableTimeline.class,
                                translated(request ->
                                        DurableTimeline.of(as(request).timeline(request.get(ID))))),
                order(
                        "retry",
                        "Runs a failed or cancelled call again.",
                        Permission.CANCEL,
                        DurableId.class,
                        this::retry),
                order("cancel", "Cancels a call and its steps.", Permission.CANCEL, DurableId.class, this::cancel),
                order("delete", "Deletes a call that has ended.", Permission.CANCEL, DurableId.class, this::delete),
                order(
                        "signal",
                        "Gives a value to a call that awaits it.",
                        Permission.CALL,
                        DurableSignal.class,
                        this::signal),
                order(
                        "pause",
                        "Starts no more calls of a function; * means all.",
                        Permission.ADMINISTER,
                        DurableFunction.class,
                        this::pause),
                order("resume", "Ends a pause.", Permission.ADMINISTER, DurableFunction.class, this::resume));
    }

    DurableOperator as(ApiRequest request) {
        return operator.onBehalfOf(request.user().identity());
    }

    private DurableStore store(ApiRequest request) {
        try {
            DurableOperator view = as(request);
            DurableOperator.Counts counts = view.counts();
            Map<String, Long> calls = new TreeMap<>();
            counts.calls().forEach((state, count) -> calls.put(state.name().toLowerCase(Locale.ROOT), count));
            Map<String, Instant> pausedSchedules = view.pausedSchedules();
            return new DurableStore(
                    true,
                    calls,
                    counts.oldestDue(),
                    counts.workers(),
                    view.paused(),
                    view.schedules().stream()
                            .map(each -> DurableSchedule.of(each, pausedSchedules))
                            .toList(),
                    view.limits().entrySet().stream()
                            .map(each -> new DurableLimit(
                                    each.getKey(), each.getValue().toString()))
                            .toList());
        } catch (DurableException e) {
            if (!meansNoStore(e)) {
                throw e;
            }
            return new DurableStore(false, Map.of(), Duration.ZERO, List.of(), List.of(), List.of(), List.of());
        }
    }

    private DurableCalls list(ApiRequest request) {
        DurableOperator.Page page = as(request)
                .list(new CallQuery(
                        Set.copyOf(request.get(STATE)),
                        Optional.of(request.get(FUNCTION)).filter(text -> !text.isEmpty()),
                        request.get(PREFIX),
                        Optional.of(request.get(AFTER)).filter(text -> !text.isEmpty()),
                        request.get(LIMIT).intValue()));
        return new DurableCalls(page.calls(), page.next());
    }

    private DurableOperator.Details details(ApiRequest request, String id) {
        if (id.isEmpty()) {
            throw ApiException.Kind.INVALID.because("id is missing; GET /durable/calls lists the ids");
        }
        return as(request)
                .describe(id)
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because(
                        "there is no durable call '" + id + "'; GET /durable/calls lists them"));
    }

    private Map<String, String> published(ApiRequest request) {
        try {
            return as(request).published(request.get(ID));
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.INVALID) {
                throw e;
            }
            return Map.of(); // all workers are of a release that publishes nothing
        }
    }

    /// Checks the user's rights for the function of a call, and returns its id.
    private String allowed(ApiRequest request, String id, Permission... permissions) {
        String function = details(request, id).status().function();
        Stream.of(permissions).forEach(permission -> request.user().require(permission, function));
        return id;
    }

    private DurableChange retry(ApiRequest request) {
        String id = allowed(request, request.body(DurableId.class).id(), Permission.CANCEL, Permission.CALL);
        as(request).retry(id);
        return recorded(request, true, "retried the durable call " + id);
    }

    private DurableChange cancel(ApiRequest request) {
        String id = allowed(request, request.body(DurableId.class).id(), Permission.CANCEL);
        return recorded(request, as(request).cancel(id), "cancelled the durable call " + id);
    }

    private DurableChange delete(ApiRequest request) {
        String id = allowed(request, request.body(DurableId.class).id(), Permission.CANCEL);
        as(request).delete(id);
        return recorded(request, true, "deleted the durable call " + id);
    }

    private DurableChange signal(ApiRequest request) {
        DurableSignal signal = request.body(DurableSignal.class);
        String id = allowed(request, signal.id(), Permission.CALL);
        return recorded(
                request,
                as(request).signal(id, signal.name(), signal.json()),
                "sent the signal " + signal.name() + " to the durable call " + id);
    }

    private DurableChange pause(ApiRequest request) {
        String function = request.body(DurableFunction.class).function();
        return recorded(request, as(request).pause(function), "paused the durable calls of " + function);
    }

    private DurableChange resume(ApiRequest request) {
        String function = request.body(DurableFunction.class).function();
        return recorded(request, as(request).resume(function), "resumed the durable calls of " + function);
    }

    DurableChange recorded(ApiRequest request, boolean changed, String what) {
        if (changed) {
            events.add("durable", request.user().identity() + " " + what);
        }
        return new DurableChange(changed);
    }

    private static Route order(
            String verb, String summary, Permission permission, Class<?> body, Route.Handler<DurableChange> handler) {
        return Route.post("/durable/" + verb, summary)
                .needs(permission, Access.SOME_FUNCTION)
                .body(body)
                .answers(DurableChange.class, translated(handler));
    }

    static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (DurableException e) {
                ApiException.Kind kind = switch (e.kind()) {
                    case INVALID -> ApiException.Kind.INVALID;
                    case CONFLICT -> ApiException.Kind.CONFLICT;
                    case NOT_FOUND -> ApiException.Kind.NOT_FOUND;
                    case DENIED -> ApiException.Kind.DENIED;
                    case UNAVAILABLE, UNUSABLE -> ApiException.Kind.UNAVAILABLE;
                };
                throw kind.because(String.valueOf(e.getMessage()));
            }
        };
    }
}
