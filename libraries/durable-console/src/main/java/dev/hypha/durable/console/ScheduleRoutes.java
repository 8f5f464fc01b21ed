package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Route;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.console.DurableRoutes.DurableChange;
import dev.hypha.durable.console.DurableRoutes.DurableId;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
                        this::remove));
    }

    private DurableChange pause(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        boolean changed = allowed(request, name, Permission.CANCEL).pauseSchedule(name);
        return calls.recorded(request, changed, "paused the schedule " + name);
    }

    private DurableChange resume(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        boolean changed = allowedToStart(request, name).resumeSchedule(name);
        return calls.recorded(request, changed, "resumed the schedule " + name);
    }

    private DurableId trigger(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        String id = allowedToStart(request, name).triggerSchedule(name);
        var _ = calls.recorded(request, true, "triggered the schedule " + name);
        return new DurableId(id);
    }

    private DurableBackfill backfill(ApiRequest request) {
        DurableScheduleRange range = request.body(DurableScheduleRange.class);
        DurableOperator.Backfill runs = allowedToStart(request, range.name())
                .backfillSchedule(range.name(), range.from(), range.to().orElse(Instant.MAX));
        var _ = calls.recorded(
                request,
                !runs.submitted().isEmpty(),
                "backfilled the schedule " + range.name() + " from " + range.from());
        return new DurableBackfill(runs.submitted(), runs.known());
    }

    private DurableChange remove(ApiRequest request) {
        String name = request.body(DurableScheduleName.class).name();
        allowed(request, name, Permission.CANCEL).removeSchedule(name);
        return calls.recorded(request, true, "removed the schedule " + name);
    }

    private DurableOperator allowedToStart(ApiRequest request, String name) {
        return allowed(request, name, Permission.CANCEL, Permission.CALL);
    }

    /// Checks the user's rights for the function of a schedule. The order itself refuses an unknown name.
    private DurableOperator allowed(ApiRequest request, String name, Permission... permissions) {
        for (DurableOperator.Schedule schedule : calls.operator().schedules()) {
            if (schedule.name().equals(name)) {
                Stream.of(permissions).forEach(permission -> request.user().require(permission, schedule.function()));
            }
        }
        return calls.as(request);
    }

    private static <T extends Record> Route order(
            String verb, String summary, Class<?> body, Class<T> answer, Route.Handler<T> handler) {
        return Route.post("/durable/schedule/" + verb, summary)
                .needs(Permission.CANCEL, Access.SOME_FUNCTION)
                .body(body)
                .answers(answer, DurableRoutes.translated(handler));
    }
}
