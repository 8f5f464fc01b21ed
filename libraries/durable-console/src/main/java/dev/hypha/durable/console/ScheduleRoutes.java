package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Route;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.console.DurableRoutes.DurableChange;
import dev.hypha.durable.console.DurableRoutes.DurableId;
import dev.hypha.security.Permission;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The routes of the orders for one schedule.
record ScheduleRoutes(DurableRoutes calls) {
    record DurableScheduleName(String name) {}

    /// Past occurrences of a schedule. Both times are inclusive.
    ///
    /// @param to empty for now
    record DurableScheduleRange(String name, Instant from, Optional<Instant> to) {}

    record DurableBackfill(List<String> submitted, List<String> known) {}

    List<Route> routes() {
        return List.of(
                order(
                        "pause",
                        "Stops the occurrences and backfills of a schedule.",
                        DurableScheduleName.class,
                        DurableChange.class,
                        this::pause),
                order(
                        "resume",
                        "Ends the pause of a schedule, and skips the occurrences until now.",
                        DurableScheduleName.class,
                        DurableChange.class,
                        this::resume),
                order(
                        "trigger",
                        "Runs a schedule once now.",
                        DurableScheduleName.class,
                        DurableId.class,
                        this::trigger),
                order(
                        "backfill",
                        "Runs past occurrences of a schedule, except those that are stored.",
                        DurableScheduleRange.class,
                        DurableBackfill.class,
                        this::backfill),
                order(
                        "remove",
                        "Removes a schedule, and cancels the waiting runs of its backfills.",
                        DurableScheduleName.class,
                        DurableChange.class,
                        this::remove),
                order(
                        "take-over",
                        "Makes the user the owner of a schedule.",
                        DurableScheduleName.class,
                        DurableChange.class,
                        this::takeOver));
    }

    private DurableChange pause(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        boolean changed = allowed(request, name, UserRights::requireControl).pauseSchedule(name);
        return calls.recorded(request, changed, "paused the schedule " + name);
    }

    private DurableChange resume(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        boolean changed = allowed(request, name, UserRights::requireRun).resumeSchedule(name);
        return calls.recorded(request, changed, "resumed the schedule " + name);
    }

    private DurableId trigger(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        String id = allowed(request, name, UserRights::requireRun).triggerSchedule(name);
        var _ = calls.recorded(request, true, "triggered the schedule " + name);
        return new DurableId(id);
    }

    private DurableBackfill backfill(ApiRequest request) {
        DurableScheduleRange range = request.body(DurableScheduleRange.class);
        DurableOperator.Backfill runs = allowed(request, range.name(), UserRights::requireRun)
                .backfillSchedule(range.name(), range.from(), range.to().orElse(Instant.MAX));
        var _ = calls.recorded(
                request,
                !runs.submitted().isEmpty(),
                "backfilled the schedule " + range.name() + " from " + range.from());
        return new DurableBackfill(runs.submitted(), runs.known());
    }

    private DurableChange remove(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        allowed(request, name, UserRights::requireControl).removeSchedule(name);
        return calls.recorded(request, true, "removed the schedule " + name);
    }

    private DurableChange takeOver(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        allowed(request, name, UserRights::requireTakeOver).takeOverSchedule(name);
        return calls.recorded(request, true, "took over the schedule " + name);
    }

    /// Checks the user's rights for a schedule.
    private DurableOperator allowed(ApiRequest request, String name, Consumer<UserRights> check) {
        check.accept(calls.operator().scheduleStatuses().stream()
                .filter(each -> each.name().equals(name))
                .findAny()
                .map(it -> UserRights.of(request.user(), it.function(), it.owner()))
                .orElseGet(() -> unknown(request, name)));
        return calls.as(request);
    }

    /// The order itself refuses an unknown name, and lists the others, which only some users may learn.
    private static UserRights unknown(ApiRequest request, String name) {
        UserRights general = UserRights.inGeneral(request.user());
        general.requireAnySight();
        if (!general.has(Permission.READ_STATE)) {
            throw ApiException.Kind.NOT_FOUND.because(
                    "no schedule has the name '" + name + "'; GET /durable lists them");
        }
        return general;
    }

    private static <T extends Record> Route order(
            String verb, String summary, Class<?> body, Class<T> answer, Route.Handler<T> handler) {
        return Route.post("/durable/schedule/" + verb, summary)
                .forAnyUser()
                .body(body)
                .answers(answer, DurableRoutes.translated(handler));
    }
}
