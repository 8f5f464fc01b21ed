package dev.hypha.rollout.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.OwnedPlan;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.PlanCheck;
import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.PlanPreview;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.security.Permission;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// The routes of rollouts. A user needs the same rights as a client of the cluster would.
record PlanRoutes(Rollouts rollouts, ConsolePart.Events events) {
    private static final String READ = "dev.hypha.coordination.read.rollout";
    private static final String WRITE = "dev.hypha.coordination.write.rollout";
    private static final String CHECK = "dev.hypha.rollout.check";
    private static final QueryParameter<String> TENANT =
            QueryParameter.text("tenant", "A part of the tenant's name, in any letter case.");
    private static final QueryParameter<Long> AFTER = QueryParameter.number(
            "after", "The position of the last known event; -1 for the latest events.", -1, (1L << 53) - 1, 0);

    private static final QueryParameter<List<Shown>> SHOW =
            QueryParameter.choices("show", "What is otherwise hidden.", Shown.class);

    enum Shown {
        SECRETS
    }

    record PlanList(List<ListedPlan> plans, int total) {}

    /// The fields of a [PlanSummary], and the owner.
    record ListedPlan(
            String id, String name, Instant submitted, RolloutState state, Map<String, Integer> tasks, String owner) {
        static ListedPlan of(OwnedPlan owned) {
            PlanSummary it = owned.plan();
            return new ListedPlan(it.id(), it.name(), it.submitted(), it.state(), it.tasks(), owned.owner());
        }
    }

    record PlanEvents(List<RolloutEvent> events, long next) {}

    record WholePlanEvents(List<PlanEvent> events, long next) {}

    /// The fields of a [PlanPreview], and those that a [PlanCheck] adds.
    record CheckedPlan(
            String name,
            int maxConcurrency,
            List<String> locks,
            List<PlanPreview.TaskPreview> tasks,
            List<String> rules,
            List<String> warnings) {}

    /// The fields of a [PlanSummary], and the warnings.
    record SubmittedPlan(
            String id,
            String name,
            Instant submitted,
            RolloutState state,
            Map<String, Integer> tasks,
            List<String> warnings) {}

    /// @param wave the order is refused unless this wave waits for an approval
    record PlanOrder(
            Optional<List<String>> tenants,
            Optional<Boolean> afresh,
            Optional<Boolean> overwrite,
            Optional<Integer> wave) {}

    record OrderAccepted(List<String> tenants) {}

    @FunctionalInterface
    private interface Giving {
        List<String> give(Rollout rollout, PlanOrder order) throws InterruptedException;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/plans", "Lists the plans of rollouts, the latest first.")
                        .forAnyUser()
                        .query(QueryParameter.LIMIT)
                        .answers(PlanList.class, translated(this::list)),
                Route.post("/plans", "Starts a plan, in YAML or JSON.")
                        .needs(Permission.CALL, WRITE)
                        .body(String.class)
                        .keyed()
                        .answers(SubmittedPlan.class, translated(this::submit)),
                Route.post("/plan-check", "Checks a plan, and returns what it would change.")
                        .needs(Permission.CALL, CHECK)
                        .body(String.class)
                        .query(SHOW)
                        .answers(CheckedPlan.class, translated(this::check)),
                Route.get("/plans/{id}", "Returns the tasks of a plan with their stages.")
                        .forAnyUser()
                        .query(TENANT, QueryParameter.LIMIT)
                        .answers(PlanStatus.class, translated(this::status)),
                Route.get("/plans/{id}/events", "Returns the events of a plan's tasks.")
                        .forAnyUser()
                        .query(AFTER, QueryParameter.LIMIT)
                        .answers(PlanEvents.class, translated(this::eventsOf)),
                Route.get("/plans/{id}/plan-events", "Returns the events of a plan as a whole.")
                        .forAnyUser()
                        .query(AFTER, QueryParameter.LIMIT)
                        .answers(WholePlanEvents.class, translated(this::planEventsOf)),
                order("pause", "Pauses tasks after their current stage.", (rollout, _) -> rollout.pause()),
                order("resume", "Continues paused tasks.", (rollout, _) -> rollout.resume()),
                order("cancel", "Ends tasks, and keeps their changes.", (rollout, _) -> rollout.cancel()),
                order(
                        "retry",
                        "Runs failed tasks again.",
                        (rollout, order) ->
                                rollout.retry(order.afresh().orElse(false) ? Retry.AFRESH : Retry.FROM_CHECKPOINT)),
                order("rollback", "Restores the previous configuration.", (rollout, _) -> rollout.rollBack()),
                order("skip", "Lets the plan go on without the named tenants.", (rollout, _) -> rollout.skip()),
                order("approve", "Starts the wave that waits for an approval.", (rollout, _) -> rollout.approve()),
                Route.post("/plans/{id}/forget", "Deletes a plan that has stopped, with its snapshots.")
                        .needs(Permission.CALL, WRITE)
                        .answers(PlanSummary.class, translated(this::forget)),
                Route.post("/plans/{id}/take-over", "Makes the user the owner of a plan.")
                        .needs(Permission.ADMINISTER, WRITE)
                        .answers(ListedPlan.class, translated(this::takeOver)));
    }

    private PlanList list(ApiRequest request) throws InterruptedException {
        List<OwnedPlan> all = seenBy(request).listWithOwners();
        return new PlanList(
                all.stream()
                        .limit(request.get(QueryParameter.LIMIT))
                        .map(ListedPlan::of)
                        .toList(),
                all.size());
    }

    private CheckedPlan check(ApiRequest request) throws InterruptedException {
        Plan plan = new Plan(request.text());
        PlanCheck check = request.get(SHOW).isEmpty()
                ? as(request).check(plan)
                : as(request).checkShowingSecrets(plan);
        PlanPreview it = check.preview();
        return new CheckedPlan(it.name(), it.maxConcurrency(), it.locks(), it.tasks(), check.rules(), check.warnings());
    }

    private SubmittedPlan submit(ApiRequest request) throws InterruptedException {
        Rollout submitted = as(request)
                .submit(
                        new Plan(request.text()),
                        request.idempotencyKey()
                                .orElseGet(() -> UUID.randomUUID().toString()));
        record(request, submitted, "submitted");
        Rollout rollout = asConsole(submitted);
        PlanSummary it = rollout.status().plan();
        return new SubmittedPlan(it.id(), it.name(), it.submitted(), it.state(), it.tasks(), rollout.warnings());
    }

    /// If the limit leaves tasks out, it keeps those that run or need an order.
    private PlanStatus status(ApiRequest request) throws InterruptedException {
        PlanStatus all = seenBy(request).find(request.path("id")).status();
        String part = request.get(TENANT).toLowerCase(Locale.ROOT);
        Set<String> kept = all.tasks().stream()
                .filter(task -> task.tenant().toLowerCase(Locale.ROOT).contains(part))
                .sorted(Comparator.comparing(
                        task -> task.state() == RolloutState.QUEUED || task.state() == RolloutState.ROLLBACK_QUEUED
                                ? RolloutState.PAUSED
                                : task.state()))
                .limit(request.get(QueryParameter.LIMIT))
                .map(PlanStatus.TenantStatus::tenant)
                .collect(Collectors.toSet());
        return new PlanStatus(
                all.plan(),
                all.tasks().stream()
                        .filter(task -> kept.contains(task.tenant()))
                        .toList(),
                all.heartbeat());
    }

    private PlanEvents eventsOf(ApiRequest request) throws InterruptedException {
        List<RolloutEvent> some =
                page(request, seenBy(request).find(request.path("id")).events(request.get(AFTER)));
        return new PlanEvents(
                some,
                some.isEmpty()
                        ? Math.max(0, request.get(AFTER))
                        : some.getLast().position());
    }

    private WholePlanEvents planEventsOf(ApiRequest request) throws InterruptedException {
        List<PlanEvent> some =
                page(request, seenBy(request).find(request.path("id")).planEvents(request.get(AFTER)));
        return new WholePlanEvents(
                some,
                some.isEmpty()
                        ? Math.max(0, request.get(AFTER))
                        : some.getLast().position());
    }

    private static <E> List<E> page(ApiRequest request, List<E> all) {
        long limit = request.get(QueryParameter.LIMIT);
        return all.stream()
                .skip(request.get(AFTER) < 0 ? Math.max(0, all.size() - limit) : 0)
                .limit(limit)
                .toList();
    }

    private Route order(String verb, String summary, Giving giving) {
        return Route.post("/plans/{id}/" + verb, summary)
                .needs(Permission.CALL, WRITE)
                .body(PlanOrder.class)
                .answers(OrderAccepted.class, translated(request -> {
                    PlanOrder order = request.body(PlanOrder.class);
                    if (order.tenants().filter(List::isEmpty).isPresent()) {
                        throw ApiException.Kind.INVALID.because(
                                "tenants is empty; name some, or leave it out to mean all");
                    }
                    if (order.wave().isPresent()) {
                        requireWaiting(request, order.wave().get());
                    }
                    Rollout rollout = as(request)
                            .find(request.path("id"))
                            .by(request.user().identity().toString())
                            .only(order.tenants().orElse(List.of()).toArray(String[]::new));
                    List<String> accepted =
                            giving.give(order.overwrite().orElse(false) ? rollout.overwriting() : rollout, order);
                    record(
                            request,
                            rollout,
                            "ordered the " + verb.replace("approve", "approval") + " of "
                                    + Finding.text(accepted.size(), "task") + " in");
                    return new OrderAccepted(accepted);
                }));
    }

    /// Keeps the approval of a wave that has been approved meanwhile from starting the next one.
    private void requireWaiting(ApiRequest request, int wave) throws InterruptedException {
        if (seenBy(request).find(request.path("id")).status().tasks().stream()
                .noneMatch(task -> task.wave() == wave && task.orders().contains("approve"))) {
            throw ApiException.Kind.CONFLICT.because(
                    "wave " + wave + " does not wait for an approval; see the plan for the one that does");
        }
    }

    private PlanSummary forget(ApiRequest request) throws InterruptedException {
        Rollout rollout = as(request).find(request.path("id"));
        PlanSummary last = asConsole(rollout).status().plan();
        rollout.forget();
        record(request, rollout, "deleted");
        return last;
    }

    private ListedPlan takeOver(ApiRequest request) throws InterruptedException {
        Rollout rollout = as(request).find(request.path("id"));
        rollout.takeOver();
        record(request, rollout, "took over");
        Rollout taken = asConsole(rollout);
        return ListedPlan.of(new OwnedPlan(taken.status().plan(), taken.owner()));
    }

    /// For the answer to a change, which needs no further right.
    private Rollout asConsole(Rollout rollout) throws InterruptedException {
        return rollouts.find(rollout.id());
    }

    /// For a user without `read-state`, a worker says which plans are its own.
    private Rollouts seenBy(ApiRequest request) {
        try {
            request.user().require(Permission.READ_STATE, READ);
            return rollouts;
        } catch (ApiException denied) {
            try {
                request.user().require(Permission.CALL, READ);
                return as(request);
            } catch (ApiException alsoDenied) {
                throw denied;
            }
        }
    }

    private Rollouts as(ApiRequest request) {
        return rollouts.forUser(request.user().identity());
    }

    private void record(ApiRequest request, Rollout rollout, String verb) {
        events.add("plans/" + rollout.id(), request.user().identity() + " " + verb + " the plan " + rollout.id());
    }

    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (CoordinationException e) {
                String message = String.valueOf(e.getMessage());
                throw e.kind() == CoordinationException.Kind.DENIED
                        ? ApiException.Kind.DENIED.because(
                                message.substring(e.kind().code().length() + 1))
                        : ApiException.Kind.UNAVAILABLE.because(message);
            } catch (RolloutException e) {
                ApiException.Kind kind = switch (e.kind()) {
                    case INVALID -> ApiException.Kind.INVALID;
                    case UNKNOWN -> ApiException.Kind.NOT_FOUND;
                    case REFUSED, FULL -> ApiException.Kind.CONFLICT;
                    case NO_DRIVER -> ApiException.Kind.UNAVAILABLE;
                };
                throw kind.because(String.valueOf(e.getMessage()));
            }
        };
    }
}
