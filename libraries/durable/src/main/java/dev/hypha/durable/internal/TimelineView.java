package dev.hypha.durable.internal;

import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOperator.Activity;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.History;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Shows the history of a call, with the states of its steps, waits, messages and compensations.
record TimelineView(DurableStore store, CallRow call, Predicate<CallRow> maySee) {
    private static final int ENTRIES_MAX = 1_000;

    DurableOperator.Timeline read() {
        List<Activity> all = new ArrayList<>();
        store.queries().steps(call.seq()).stream()
                .filter(maySee)
                .forEach(step -> all.add(ofCall("step", Names.stepName(step.id()), step)));
        all.addAll(store.timelines().waits(call.seq()));
        Map<History.Operation, Integer> places = new HashMap<>();
        int shown = 0;
        for (History.Entry each : store.history().of(call.seq())) {
            String kind = each.operation().kind();
            String name = each.operation().name();
            Optional<Instant> time = timeOf(each.time());
            places.put(each.operation(), places.size());
            if ((each.operation().isMarker() && shown++ < ENTRIES_MAX)
                    || each.operation().equals(History.Operation.CANCEL)) {
                all.add(new Activity(kind, name, "recorded", time, time, Optional.empty()));
            } else if (each.operation().equals(History.Operation.withdrawal(name)) && shown++ < ENTRIES_MAX) {
                all.add(new Activity("compensation", name, "withdrawn", time, time, Optional.empty()));
            } else if (each.operation().equals(History.Operation.unpatched(name)) && shown++ < ENTRIES_MAX) {
                all.add(new Activity("marker", name, "false", time, time, Optional.empty()));
            }
        }
        all.sort(Comparator.comparing(each -> places.getOrDefault(operationOf(each), 0)));
        all.addAll(store.timelines().messages(call.seq()));
        store.timelines().compensations(call.seq()).forEach(name -> all.add(ofCompensation(name)));
        all.sort(Comparator.comparing(each -> each.began().orElse(Instant.MAX)));
        return new DurableOperator.Timeline(all, store.timelines().now());
    }

    private static History.Operation operationOf(Activity activity) {
        return switch (activity.state()) {
            case "withdrawn" -> History.Operation.withdrawal(activity.name());
            case "false" -> History.Operation.unpatched(activity.name());
            default -> new History.Operation(activity.kind(), activity.name());
        };
    }

    private Activity ofCompensation(String name) {
        return store.queries()
                .row(Names.compensationId(call.seq(), name))
                .filter(maySee)
                .map(row -> ofCall("compensation", name, row))
                .orElseGet(() -> new Activity(
                        "compensation",
                        name,
                        call.state() == CallState.SUCCEEDED ? "unneeded" : "registered",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static Activity ofCall(String kind, String name, CallRow row) {
        return new Activity(
                kind,
                name,
                row.state().name().toLowerCase(Locale.ROOT),
                Optional.of(Instant.ofEpochMilli(row.submitted())),
                timeOf(row.ended()),
                Optional.of(row.id()));
    }

    private static Optional<Instant> timeOf(OptionalLong millis) {
        return millis.stream().mapToObj(Instant::ofEpochMilli).findFirst();
    }
}
