package dev.hypha.durable.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Schedules;
import dev.hypha.security.Permission;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Carries out an operator's orders for one schedule. Stopping it needs the right to cancel its calls, and causing
/// runs needs that to retry them.
record ScheduleDesk(Desk desk) {
    private static final int NAMES_MAX = 20;

    /// The name of the schedule, if a call waits for its turn in a backfill.
    static Optional<String> backfillOf(CallRow row) {
        return row.place().equals("held") ? Names.scheduleOf(row.id()) : Optional.empty();
    }

    private Schedules schedules() {
        return desk.store().schedules();
    }

    Map<String, Instant> paused() {
        desk.rights().require(Permission.READ_STATE);
        return schedules().pauses().all();
    }

    boolean pause(String name) {
        var _ = requireControl(name);
        return known(name, schedules().pauses().pause(name));
    }

    boolean resume(String name) {
        requireStart(name);
        return known(name, schedules().pauses().resume(name));
    }

    String trigger(String name) {
        requireStart(name);
        String id = known(name, schedules().trigger(name));
        desk.wakeAll();
        return id;
    }

    DurableOperator.Backfill backfill(String name, Instant from, Instant to) {
        requireStart(name);
        return known(name, schedules().backfills().submit(name, from, to));
    }

    void remove(String name) {
        var _ = requireControl(name);
        if (!schedules().remove(name)) {
            throw unknown(name);
        }
    }

    private void requireStart(String name) {
        desk.rights().require(Permission.CALL, requireControl(name).function());
    }

    private Schedules.Owner requireControl(String name) {
        Schedules.Owner owner = known(name, Names.isStorable(name) ? schedules().owner(name) : Optional.empty());
        desk.rights().requireControl(owner.function(), owner.callers());
        return owner;
    }

    private <T> T known(String name, Optional<T> answer) {
        return answer.orElseThrow(() -> unknown(name));
    }

    private DurableException unknown(String name) {
        List<String> names = schedules().all().stream()
                .filter(each -> desk.rights().maySee(each.function()))
                .map(DurableOperator.Schedule::name)
                .toList();
        String listed = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return new DurableException(
                DurableException.Kind.NOT_FOUND,
                "HYP-DUR-041",
                "no schedule has the name '" + name.replaceAll("[\\p{Cc}\\p{Cs}]", "?") + "'; "
                        + (names.isEmpty()
                                ? "there is none that you may see. A program defines one with Durable.schedule"
                                : "give one of: " + listed)
                        + (names.size() > NAMES_MAX
                                ? ", or of the " + (names.size() - NAMES_MAX) + " more in 'hypha durable schedule ls'"
                                : ""));
    }
}
