package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The routes of durable calls. Ids are in queries and bodies, because proxies change paths with slashes and dots.
///
/// A user's rights depend on the call, so the handlers check them: see [UserRights].
record DurableRoutes(DurableOperator operator, ConsolePart.Events events, BlockedCalls blocked) {
    private static final QueryParameter<String> ID = QueryParameter.text("id", "The id of the call or of a step.");

    /// The store. Without `read-state` for the cluster, it has no counts and no workers.
    ///
    /// @param blocked how many of the calls were blocked some seconds ago
    record DurableStore(
            boolean configured,
            Map<String, Long> calls,
            long blocked,
            Duration oldestDueSeconds,
            List<String> workers,
            List<String> paused,
            List<DurableOperator.ScheduleStatus> schedules,
            List<DurableLimit> limits) {}

    record DurableLimit(String name, String text) {}

    record DurableId(String id) {}

    record DurableSignal(String id, String name, String json) {}

    record DurableMessage(String id, String topic, String key, String json) {}

    /// The values of a call as JSON, as far as the user may see them.
    ///
    /// @param problems why one is missing
    record DurableValues(Optional<String> arguments, Optional<String> result, List<String> problems) {}

    record DurableFunction(String function) {}

    /// The answer to an order.
    ///
    /// @param changed false if the order had no effect
    record DurableChange(boolean changed) {}

    /// Whether a failure only says that no worker has a store.
    static boolean meansNoStore(DurableException failure) {
        return failure.code().equals("HYP-DUR-001");
    }

    /// Whether a failure says that no worker can read the request.
    static boolean meansOlderWorkers(DurableException failure) {
        return failure.code().equals("HYP-DUR-050");
    }

    List<Route> routes() {
        return List.of(
                Route.get("/durable", "Counts the durable calls, and lists schedules, limits and pauses.")
                        .forAnyUser()
                        .answers(DurableStore.class, translated(this::store)),
                Route.get("/durable/call", "Describes a durable call: why it waits, its failure and its steps.")
                        .forAnyUser()
                        .query(ID)
                        .answers(DurableDetails.class, translated(this::describe)),
                Route.get("/durable/timeline", "Lists the steps, waits and compensations of a call with their times.")
                        .forAnyUser()
                        .query(ID)
                        .answers(DurableTimeline.class, translated(this::timeline)),
                Route.post("/durable/values", "Shows the arguments and the result of a call, by a rule with shows.")
                        .forAnyUser()
                        .body(DurableId.class)
                        .answers(DurableValues.class, translated(this::values)),
                order("retry", "Runs a failed or cancelled call again.", DurableId.class, this::retry),
                order("cancel", "Cancels a call and its steps.", DurableId.class, this::cancel),
                order("delete", "Deletes a call that has ended.", DurableId.class, this::delete),
                order(
                        "take-over",
                        "Makes the user the owner of a call, its steps and its compensations.",
                        DurableId.class,
                        this::takeOver),
                order("signal", "Gives a value to a call that awaits it.", DurableSignal.class, this::signal),
                order("send", "Sends a message to a call.", DurableMessage.class, this::send),
                order("pause", "Starts no more calls of a function; * means all.", DurableFunction.class, this::pause),
                order("resume", "Ends a pause.", DurableFunction.class, this::resume));
    }

    CallAccess access() {
        return new CallAccess(operator);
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
                    readsAll ? blocked.count() : 0,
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
            return new DurableStore(false, Map.of(), 0, Duration.ZERO, List.of(), List.of(), List.of(), List.of());
        }
    }

    private static UserRights about(User user, String function) {
        return UserRights.of(
                user,
                function.equals(DurableOperator.ALL_FUNCTIONS) ? Access.SOME_FUNCTION : function,
                Optional.empty());
    }

    private DurableDetails describe(ApiRequest request) {
        String id = access().visibleId(request, ID);
        DurableOperator.Details call = as(request).describe(id).orElseThrow(() -> CallAccess.unknown(id));
        return DurableDetails.of(
                call, published(request, id), access().ownerOf(id), as(request).awaited(id));
    }

    private DurableTimeline timeline(ApiRequest request) {
        String id = access().visibleId(request, ID);
        return DurableTimeline.of(as(request).timeline(id), as(request).signalSenders(id));
    }

    private Map<String, String> published(ApiRequest request, String id) {
        try {
            return as(request).published(id);
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.INVALID) {
                throw e;
            }
            return Map.of(); // all workers are of a release that publishes nothing
        }
    }

    private DurableValues values(ApiRequest request) {
        String id = idInBody(request);
        UserRights rights = access().rights(request, id);
        rights.requireSight();
        if (!rights.pass(it -> it.requireShown("result"))) {
            rights.requireShown("arguments");
        }
        List<String> problems = new ArrayList<>();
        return new DurableValues(
                shown(rights, "arguments", () -> Optional.of(as(request).arguments(id)), problems),
                shown(rights, "result", () -> as(request).result(id), problems),
                problems.stream().distinct().toList());
    }

    /// A value that cannot be shown does not hide the other.
    private static Optional<String> shown(
            UserRights rights, String part, Supplier<Optional<String>> value, List<String> problems) {
        try {
            rights.requireShown(part);
            return value.get();
        } catch (ApiException | DurableException e) {
            problems.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static String idInBody(ApiRequest request) {
        return request.body(DurableId.class).id();
    }

    /// Checks the user's rights for the call that the body names, and returns its id.
    private String allowed(ApiRequest request, Consumer<UserRights> check) {
        String id = idInBody(request);
        check.accept(access().rights(request, id));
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
        String id = signal.id();
        access().rights(request, id).requireSignal(signal.name());
        return recorded(
                request,
                as(request).signal(id, signal.name(), signal.json()),
                "sent the signal " + signal.name() + " to the durable call " + id);
    }

    private DurableChange send(ApiRequest request) {
        DurableMessage message = request.body(DurableMessage.class);
        String id = message.id();
        access().rights(request, id).requireSignal(message.topic());
        return recorded(
                request,
                as(request).send(id, message.topic(), message.key(), message.json()),
                "sent a message of " + message.topic() + " to the durable call " + id);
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
