package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The routes of durable calls. Ids are in queries and bodies, because proxies change paths with slashes and dots.
///
/// A user's rights depend on the call, so the handlers check them: see [UserRights].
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

    /// The store. Without `read-state` for the cluster, it has no counts and no workers.
    record DurableStore(
            boolean configured,
            Map<String, Long> calls,
            Duration oldestDueSeconds,
            List<String> workers,
            List<String> paused,
            List<DurableOperator.ScheduleStatus> schedules,
            List<DurableLimit> limits) {}

    record DurableLimit(String name, String text) {}

    /// A page.
    ///
    /// @param owners by the ids of the calls
    record DurableCalls(List<CallStatus> calls, Optional<String> next, Map<String, String> owners) {}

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
                        .forAnyUser()
                        .answers(DurableStore.class, translated(this::store)),
                Route.get("/durable/calls", "Lists durable calls, the latest first.")
                        .forAnyUser()
                        .query(STATE, FUNCTION, PREFIX, AFTER, LIMIT)
                        .answers(DurableCalls.class, translated(this::list)),
                Route.get("/durable/call", "Describes a durable call: why it waits, its failure and its steps.")
                        .forAnyUser()
                        .query(ID)
                        .answers(DurableDetails.class, translated(this::describe)),
                Route.get("/durable/timeline", "Lists the steps, waits and compensations of a call with their times.")
                        .forAnyUser()
                        .query(ID)
                        .answers(DurableTimeline.class, translated(this::timeline)),
                order("retry", "Runs a failed or cancelled call again.", DurableId.class, this::retry),
                order("cancel", "Cancels a call and its steps.", DurableId.class, this::cancel),
                order("delete", "Deletes a call that has ended.", DurableId.class, this::delete),
                order(
                        "take-over",
                        "Makes the user the owner of a call, its steps and its compensations.",
                        DurableId.class,
                        this::takeOver),
                order("signal", "Gives a value to a call that awaits it.", DurableSignal.class, this::signal),
                order("pause", "Starts no more calls of a function; * means all.", DurableFunction.class, this::pause),
                order("resume", "Ends a pause.", DurableFunction.class, this::resume));
    }

    DurableOperator as(ApiRequest request) {
        return operator.onBehalfOf(request.user().identity());
    }

    private DurableStore store(ApiRequest request) {
        User user = request.user();
        UserRights general = UserRights.inGeneral(user);
        general.requireAnySight();
        boolean readsAll = general.has(Permission.READ_STATE);
        try {
            DurableOperator view = as(request);
            Optional<DurableOperator.Counts> counts = readsAll ? Optional.of(view.counts()) : Optional.empty();
            Map<String, Long> calls = new TreeMap<>();
            counts.ifPresent(it ->
                    it.calls().forEach((state, count) -> calls.put(state.name().toLowerCase(Locale.ROOT), count)));
            return new DurableStore(
                    true,
                    calls,
                    counts.map(DurableOperator.Counts::oldestDue).orElse(Duration.ZERO),
                    counts.map(DurableOperator.Counts::workers).orElse(List.of()),
                    view.paused().stream()
                            .filter(name -> readsAll
                                    || name.equals(DurableOperator.ALL_FUNCTIONS)
                                    || about(user, name).has(Permission.CALL))
                            .toList(),
                    view.scheduleStatuses().stream()
                            .filter(each -> readsAll
                                    || UserRights.of(user, each.function(), each.owner())
                                            .maySee())
                            .toList(),
                    view.limits().entrySet().stream()
                            .filter(each ->
                                    readsAll || about(user, each.getKey()).has(Permission.ADMINISTER))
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

    private static UserRights about(User user, String function) {
        return UserRights.of(
                user,
                function.equals(DurableOperator.ALL_FUNCTIONS) ? Access.SOME_FUNCTION : function,
                Optional.empty());
    }

    private DurableCalls list(ApiRequest request) {
        DurableOperator.Page page = as(request)
                .list(new CallQuery(
                        Set.copyOf(request.get(STATE)),
                        Optional.of(request.get(FUNCTION)).filter(text -> !text.isEmpty()),
                        request.get(PREFIX),
                        Optional.of(request.get(AFTER)).filter(text -> !text.isEmpty()),
                        request.get(LIMIT).intValue()));
        Map<String, String> owners = new TreeMap<>(
                as(request).owners(page.calls().stream().map(CallStatus::id).toList()));
        UserRights general = UserRights.inGeneral(request.user());
        List<CallStatus> calls = general.has(Permission.READ_STATE)
                ? page.calls()
                : page.calls().stream()
                        .filter(it -> UserRights.of(
                                        request.user(), it.function(), Optional.ofNullable(owners.get(it.id())))
                                .maySee())
                        .toList();
        if (calls.isEmpty()) {
            general.requireAnySight();
        }
        owners.keySet().retainAll(calls.stream().map(CallStatus::id).collect(Collectors.toSet()));
        return new DurableCalls(calls, page.next(), owners);
    }

    /// Finds out with the console's own rights what a call is, because a user may control what it may not see.
    private UserRights rights(ApiRequest request, String id) {
        Optional<CallStatus> found = id.isEmpty() ? Optional.empty() : statusOf(id);
        if (found.isEmpty()) {
            UserRights.inGeneral(request.user()).requireAnySight();
            throw id.isEmpty()
                    ? ApiException.Kind.INVALID.because("id is missing; GET /durable/calls lists the ids")
                    : unknown(id);
        }
        UserRights rights = UserRights.of(request.user(), found.get().function(), ownerOf(id));
        return found.get()
                .parent()
                .flatMap(this::statusOf)
                .map(it -> rights.asStepOf(it.function()))
                .orElse(rights);
    }

    private Optional<CallStatus> statusOf(String id) {
        return operator.describe(id).map(DurableOperator.Details::status);
    }

    private Optional<String> ownerOf(String id) {
        return Optional.ofNullable(operator.owners(List.of(id)).get(id));
    }

    private static ApiException unknown(String id) {
        return ApiException.Kind.NOT_FOUND.because(
                "there is no durable call '" + id + "'; GET /durable/calls lists them");
    }

    private String visibleId(ApiRequest request) {
        String id = request.get(ID);
        if (id.isEmpty() || !UserRights.inGeneral(request.user()).has(Permission.READ_STATE)) {
            rights(request, id).requireSight();
        }
        return id;
    }

    private DurableDetails describe(ApiRequest request) {
        String id = visibleId(request);
        return DurableDetails.of(
                as(request).describe(id).orElseThrow(() -> unknown(id)), published(request), ownerOf(id));
    }

    private DurableTimeline timeline(ApiRequest request) {
        String id = visibleId(request);
        return DurableTimeline.of(as(request).timeline(id), as(request).signalSenders(id));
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

    /// Checks the user's rights for the call that the body names, and returns its id.
    private String allowed(ApiRequest request, Consumer<UserRights> check) {
        String id = request.body(DurableId.class).id();
        check.accept(rights(request, id));
        return id;
    }

    private DurableChange retry(ApiRequest request) {
        String id = allowed(request, UserRights::requireRun);
        as(request).retry(id);
        return recorded(request, true, "retried the durable call " + id);
    }

    private DurableChange cancel(ApiRequest request) {
        String id = allowed(request, UserRights::requireControl);
        return recorded(request, as(request).cancel(id), "cancelled the durable call " + id);
    }

    private DurableChange delete(ApiRequest request) {
        String id = allowed(request, UserRights::requireControl);
        as(request).delete(id);
        return recorded(request, true, "deleted the durable call " + id);
    }

    private DurableChange takeOver(ApiRequest request) {
        String id = allowed(request, UserRights::requireTakeOver);
        as(request).takeOver(id);
        return recorded(request, true, "took over the durable call " + id);
    }

    private DurableChange signal(ApiRequest request) {
        DurableSignal signal = request.body(DurableSignal.class);
        rights(request, signal.id()).requireSignal(signal.name());
        return recorded(
                request,
                as(request).signal(signal.id(), signal.name(), signal.json()),
                "sent the signal " + signal.name() + " to the durable call " + signal.id());
    }

    private static String administered(ApiRequest request) {
        String function = request.body(DurableFunction.class).function();
        about(request.user(), function).require(Permission.ADMINISTER);
        return function;
    }

    private DurableChange pause(ApiRequest request) {
        String function = administered(request);
        return recorded(request, as(request).pause(function), "paused the durable calls of " + function);
    }

    private DurableChange resume(ApiRequest request) {
        String function = administered(request);
        return recorded(request, as(request).resume(function), "resumed the durable calls of " + function);
    }

    DurableChange recorded(ApiRequest request, boolean changed, String what) {
        if (changed) {
            events.add("durable", request.user().identity() + " " + what);
        }
        return new DurableChange(changed);
    }

    private static Route order(String verb, String summary, Class<?> body, Route.Handler<DurableChange> handler) {
        return Route.post("/durable/" + verb, summary)
                .forAnyUser()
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
