package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOperator.Candidate;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.security.Permission;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The routes that list the calls of a filter, and retry or cancel all of them.
record SearchRoutes(DurableRoutes calls) {
    /// The token of so many calls fits into the body of a request.
    private static final int SELECTED_MAX = 100_000;

    private static final int REASONS_MAX = 100;

    private static final QueryParameter<List<CallState>> STATE =
            QueryParameter.choices("state", "The states to list.", CallState.class);
    private static final QueryParameter<String> FUNCTION =
            QueryParameter.text("function", "The whole name of the function.");
    private static final QueryParameter<String> PREFIX = QueryParameter.text("prefix", "The beginning of the ids.");
    private static final QueryParameter<String> FAILURE =
            QueryParameter.text("failure", "A part of the last failure or of its causes, in any letter case.");
    private static final QueryParameter<Optional<Instant>> SINCE =
            time("since", "The earliest end, or submission of a call that has not ended.");
    private static final QueryParameter<Optional<Instant>> UNTIL = time("until", "The latest such time, exclusive.");
    private static final QueryParameter<String> PARENT =
            QueryParameter.text("parent", "The id of the call whose steps are listed, the unfinished ones first.");
    private static final QueryParameter<Boolean> STEPS = flag("steps", "Whether steps are listed too.");
    private static final QueryParameter<Boolean> BLOCKED = flag("blocked", "Whether only blocked workflows fit.");
    private static final QueryParameter<String> AFTER =
            QueryParameter.text("after", "The field next of the previous page.");
    private static final QueryParameter<Long> LIMIT =
            QueryParameter.number("limit", "The maximum number of calls.", 1, 1_000, 100);
    private static final QueryParameter<String> ORDER = QueryParameter.text("order", "Either retry or cancel.");

    /// A page.
    ///
    /// @param owners by the ids of the calls
    /// @param lacks what was asked for, and is missing
    record DurableCalls(
            List<CallStatus> calls, Optional<String> next, Map<String, String> owners, Optional<String> lacks) {}

    /// See [DurableOperator.Selection].
    record DurableSelection(int count, String selection, long forbidden, boolean more) {}

    record DurableSelected(String selection) {}

    /// See [DurableOperator.Applied].
    ///
    /// @param reasons those of the first refusals, by the ids of their calls
    record DurableApplied(boolean changed, int done, int skipped, int refused, Map<String, String> reasons) {}

    List<Route> routes() {
        return List.of(
                Route.get("/durable/calls", "Lists durable calls, the latest first.")
                        .forAnyUser()
                        .query(STATE, FUNCTION, PREFIX, FAILURE, SINCE, UNTIL, PARENT, STEPS, BLOCKED, AFTER, LIMIT)
                        .answers(DurableCalls.class, DurableRoutes.translated(this::list)),
                Route.post("/durable/selection", "Counts and names the calls of a filter that the user can change.")
                        .forAnyUser()
                        .query(ORDER, STATE, FUNCTION, PREFIX, FAILURE, SINCE, UNTIL, PARENT, STEPS, BLOCKED)
                        .answers(DurableSelection.class, DurableRoutes.translated(this::select)),
                forAll(
                        "retry-all",
                        "Runs the calls of a selection again, except those that have changed.",
                        Order.RETRY),
                forAll(
                        "cancel-all",
                        "Cancels the calls of a selection, except those that have changed.",
                        Order.CANCEL));
    }

    private Route forAll(String verb, String summary, Order order) {
        return Route.post("/durable/" + verb, summary)
                .forAnyUser()
                .body(DurableSelected.class)
                .answers(DurableApplied.class, DurableRoutes.translated(request -> apply(request, order)));
    }

    private CallSearch searchOf(ApiRequest request, String prefix, Optional<String> after, int size) {
        return new CallSearch(
                new CallQuery(
                        Set.copyOf(request.get(STATE)),
                        Optional.of(request.get(FUNCTION)).filter(text -> !text.isEmpty()),
                        prefix,
                        after,
                        size),
                request.get(FAILURE),
                request.get(SINCE),
                request.get(UNTIL),
                request.exactQuery(PARENT.name()).map(_ -> calls.access().visibleId(request, PARENT)),
                request.get(STEPS),
                request.get(BLOCKED));
    }

    private static String exactPrefix(ApiRequest request) {
        return request.exactQuery(PREFIX.name()).orElse("");
    }

    /// As for an id, an exact match goes first. An order always takes the prefix as it is.
    private String prefixToList(ApiRequest request) {
        String exact = exactPrefix(request);
        CallQuery any = new CallQuery(Set.of(), Optional.empty(), exact, Optional.empty(), 1);
        return exact.equals(request.get(PREFIX))
                        || !calls.as(request).list(any).calls().isEmpty()
                ? exact
                : request.get(PREFIX);
    }

    private DurableCalls list(ApiRequest request) {
        CallSearch search = searchOf(
                request,
                prefixToList(request),
                Optional.of(request.get(AFTER)).filter(text -> !text.isEmpty()),
                request.get(LIMIT).intValue());
        try {
            return visible(request, calls.as(request).search(search), Optional.empty());
        } catch (DurableException e) {
            // The counts link to such lists, which must go on working during an upgrade.
            if (!DurableRoutes.meansOlderWorkers(e)
                    || !search.equals(CallSearch.of(search.query()).withSteps())) {
                throw e;
            }
            return visible(
                    request,
                    calls.as(request).list(search.query()),
                    Optional.of("The workers run an older release of Hypha, which lists no steps here."));
        }
    }

    private DurableCalls visible(ApiRequest request, DurableOperator.Page page, Optional<String> lacks) {
        Map<String, String> owners = new TreeMap<>(calls.as(request)
                .owners(page.calls().stream().map(CallStatus::id).toList()));
        UserRights general = UserRights.inGeneral(request.user());
        List<CallStatus> seen = general.has(Permission.READ_STATE)
                ? page.calls()
                : page.calls().stream().filter(sightOf(request, owners)).toList();
        if (seen.isEmpty()) {
            general.requireAnySight();
        }
        owners.keySet().retainAll(seen.stream().map(CallStatus::id).collect(Collectors.toSet()));
        return new DurableCalls(seen, page.next(), owners, lacks);
    }

    /// An owner may have the right to a function only as a step of its workflow.
    private Predicate<CallStatus> sightOf(ApiRequest request, Map<String, String> owners) {
        Map<String, Optional<CallStatus>> parents = new HashMap<>();
        return call -> {
            UserRights rights =
                    UserRights.of(request.user(), call.function(), Optional.ofNullable(owners.get(call.id())));
            return rights.maySee()
                    || call.parent()
                            .filter(_ -> request.user().identity().uri().equals(owners.get(call.id())))
                            .flatMap(id -> parents.computeIfAbsent(id, calls.access()::statusOf))
                            .filter(parent -> rights.asStepOf(parent.function()).maySee())
                            .isPresent();
        };
    }

    private DurableSelection select(ApiRequest request) {
        if (!request.text().replaceAll("\\s", "").matches("|\\{}")) { // else it would select all calls
            throw ApiException.Kind.INVALID.because(
                    "the filter belongs in the query, as in /durable/selection?order=retry&state=failed; send no body");
        }
        Order order = switch (request.get(ORDER)) {
            case "retry" -> Order.RETRY;
            case "cancel" -> Order.CANCEL;
            default ->
                throw ApiException.Kind.INVALID.because(
                        "order must be retry or cancel, was '" + request.get(ORDER) + "'");
        };
        User user = request.user();
        UserRights.inGeneral(user).requireAnySight();
        Predicate<Candidate> maySee = test(user, UserRights::requireSight);
        DurableOperator.Selection found = calls.as(request)
                .select(
                        searchOf(request, exactPrefix(request), Optional.empty(), 1),
                        order,
                        SELECTED_MAX,
                        maySee.and(mayGive(user, order)));
        return new DurableSelection(
                found.count(),
                found.token(),
                found.forbidden().stream().filter(maySee).count(),
                found.more());
    }

    private DurableApplied apply(ApiRequest request, Order order) {
        User user = request.user();
        UserRights.inGeneral(user).requireAnySight();
        Predicate<Candidate> maySee = test(user, UserRights::requireSight);
        Predicate<Candidate> mayGive = mayGive(user, order);
        Set<String> hidden = new HashSet<>(); // anyone can make up a selection, and must learn no ids by it
        DurableOperator.Applied applied = calls.as(request)
                .apply(order, request.body(DurableSelected.class).selection(), call -> {
                    if (!maySee.test(call)) {
                        hidden.add(call.id());
                        return false;
                    }
                    return mayGive.test(call);
                });
        Map<String, String> reasons = new TreeMap<>();
        applied.refused().entrySet().stream()
                .filter(each -> !hidden.contains(each.getKey()))
                .limit(REASONS_MAX)
                .forEach(each -> reasons.put(each.getKey(), each.getValue()));
        int done = applied.changed().size();
        String what = (order.retries() ? "retried " : "cancelled ") + Finding.text(done, "durable call");
        return new DurableApplied(
                calls.recorded(request, done > 0, what).changed(),
                done,
                applied.skipped() + hidden.size(),
                applied.refused().size() - hidden.size(),
                reasons);
    }

    private static Predicate<Candidate> mayGive(User user, Order order) {
        return test(user, order.retries() ? UserRights::requireRun : UserRights::requireControl);
    }

    /// Thousands of calls have a few functions and owners, so the policy is asked once for each.
    private static Predicate<Candidate> test(User user, Consumer<UserRights> check) {
        Map<Candidate, Boolean> known = new HashMap<>();
        return call -> known.computeIfAbsent(new Candidate("", call.function(), call.owner(), call.workflow()), _ -> {
            UserRights rights = UserRights.of(user, call.function(), call.owner());
            return call.workflow().map(rights::asStepOf).orElse(rights).pass(check);
        });
    }

    private static QueryParameter<Boolean> flag(String name, String description) {
        return new QueryParameter<>(name, description, Map.of("type", "boolean", "default", false), text -> {
            if (!text.matches("|true|false")) {
                throw ApiException.Kind.INVALID.because(name + " must be true or false, was '" + text + "'");
            }
            return text.equals("true");
        });
    }

    private static QueryParameter<Optional<Instant>> time(String name, String description) {
        return new QueryParameter<>(name, description, Map.of("type", "string", "format", "date-time"), text -> {
            try {
                // A plus sign that is not encoded arrives as a space.
                return Optional.of(text.replace(' ', '+'))
                        .filter(it -> !it.isEmpty())
                        .map(it -> OffsetDateTime.parse(it).toInstant());
            } catch (DateTimeException e) {
                throw ApiException.Kind.INVALID.because(
                        name + " must be a time with its offset, such as 2030-05-01T09:00Z, was '" + text + "'");
            }
        });
    }
}
