package dev.hypha.durable.internal;

import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.Actions.Subject;
import dev.hypha.durable.internal.data.CallOwner;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Schedules;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Lists schedules with the other rules of a store, and carries out the orders for one schedule.
record ScheduleDesk(Desk desk) {
    private static final int NAMES_MAX = 20;

    /// The name of the schedule, if a call waits for its turn in a backfill.
    static Optional<String> backfillOf(CallRow row) {
        return row.place().equals("held") ? Names.scheduleOf(row.id()) : Optional.empty();
    }

    private Schedules schedules() {
        return desk.store().schedules();
    }

    private List<Schedules.Listed> visible() {
        return schedules().all().stream()
                .filter(each -> desk.rights()
                        .allow(Actions.seeSchedule(
                                Subject.schedule(each.schedule().name(), each.ownership()))))
                .toList();
    }

    List<DurableOperator.ScheduleStatus> statuses() {
        List<Schedules.Listed> visible = visible();
        if (visible.isEmpty()) {
            desk.rights().require(Actions.listRules());
        }
        Map<String, Instant> paused = schedules().pauses().all();
        return visible.stream()
                .map(each -> DurableOperator.ScheduleStatus.of(
                        each.schedule(),
                        Optional.ofNullable(paused.get(each.schedule().name())),
                        each.ownership().owner().name()))
                .toList();
    }

    Map<String, Instant> paused() {
        Map<String, Instant> paused = new TreeMap<>();
        statuses().forEach(each -> each.pausedSince().ifPresent(since -> paused.put(each.name(), since)));
        return paused;
    }

    Request.Rules rules() {
        Map<String, Limit> limits = new TreeMap<>(desk.store().limits().all());
        limits.keySet().removeIf(name -> !desk.rights().allow(Actions.seeLimit(name)));
        List<String> paused = desk.store().queries().paused().stream()
                .filter(function -> desk.rights().allow(Actions.seePause(function)))
                .toList();
        List<Schedules.Listed> visible = visible();
        if (visible.isEmpty() && paused.isEmpty() && limits.isEmpty()) {
            desk.rights().require(Actions.listRules());
        }
        return new Request.Rules(
                paused, visible.stream().map(Schedules.Listed::schedule).toList(), limits);
    }

    void define(String name, Cron cron, EncodedCall call) {
        List<String> functions = desk.checked(call);
        desk.rights()
                .require(Actions.defineSchedule(name, functions, find(Names.word("the name of a schedule", name))));
        CallOwner owner = desk.rights().owner();
        schedules().define(name, cron, owner.notedIn(call), owner.callers());
    }

    boolean unschedule(String name) {
        Optional<Subject> schedule = find(Names.word("the name of a schedule", name));
        schedule.ifPresent(it -> desk.rights().require(Actions.control("remove", it)));
        return schedule.isPresent() && schedules().remove(name);
    }

    boolean pause(String name) {
        desk.rights().require(Actions.control("pause", subject(name)));
        return known(name, schedules().pauses().pause(name));
    }

    boolean resume(String name) {
        desk.rights().require(Actions.run("resume", subject(name)));
        return known(name, schedules().pauses().resume(name));
    }

    String trigger(String name) {
        desk.rights().require(Actions.run("trigger", subject(name)));
        String id = known(name, schedules().trigger(name));
        desk.wakeAll();
        return id;
    }

    DurableOperator.Backfill backfill(String name, Instant from, Instant to) {
        desk.rights().require(Actions.run("backfill", subject(name)));
        return known(name, schedules().backfills().submit(name, from, to));
    }

    void remove(String name) {
        desk.rights().require(Actions.control("remove", subject(name)));
        if (!schedules().remove(name)) {
            throw unknown(name);
        }
    }

    void takeOver(String name) {
        if (!schedules().changeOwner(name, desk.newOwnerOf(subject(name)))) {
            throw unknown(name);
        }
    }

    private Optional<Subject> find(String name) {
        return schedules().ownership(name).map(it -> Subject.schedule(name, it));
    }

    private Subject subject(String name) {
        return known(name, Names.isStorable(name) ? find(name) : Optional.empty());
    }

    private <T> T known(String name, Optional<T> answer) {
        return answer.orElseThrow(() -> unknown(name));
    }

    private DurableException unknown(String name) {
        List<String> names =
                visible().stream().map(each -> each.schedule().name()).toList();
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
