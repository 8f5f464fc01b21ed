package dev.hypha.testkit.internal.mix;

import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// All events of one call.
///
/// @param plan what it was to do
/// @param events what it did, in the order of time
public record CallHistory(Plan plan, List<CallEvent> events) {
    /// Sorts events by their calls' names.
    public static Map<String, CallHistory> of(Mix mix, Collection<CallEvent> events) {
        Map<String, CallHistory> calls = new LinkedHashMap<>();
        events.stream()
                .sorted(Comparator.comparingLong(CallEvent::nanos))
                .forEachOrdered(each -> calls.computeIfAbsent(
                                each.call(), name -> new CallHistory(mix.plan(name), new ArrayList<>()))
                        .events
                        .add(each));
        return calls;
    }

    /// Returns the events of some kinds.
    public List<CallEvent> all(Kind... kinds) {
        List<Kind> wanted = Arrays.asList(kinds);
        List<CallEvent> found = new ArrayList<>();
        for (CallEvent each : events) {
            if (wanted.contains(each.kind())) {
                found.add(each);
            }
        }
        return found;
    }

    /// Counts the runs that were interrupted for a reason.
    long stops(String reason) {
        return all(Kind.STOPPED).stream()
                .filter(each -> each.detail().equals(reason))
                .count();
    }

    /// Returns each reading of the outcome of the task that an event belongs to.
    public List<CallEvent> outcomes(CallEvent ofTask) {
        return all(Kind.SUCCEEDED, Kind.FAILED, Kind.FAILED_UNRUN).stream()
                .filter(each -> each.task().equals(ofTask.task()))
                .toList();
    }

    /// Returns the end of a run, unless it still runs or its node was killed.
    public Optional<CallEvent> end(CallEvent start) {
        return all(Kind.ENDED).stream()
                .filter(each -> each.task().equals(start.task())
                        && each.attempt() == start.attempt()
                        && each.node().equals(start.node())
                        && each.nanos() >= start.nanos())
                .findFirst();
    }

    /// Makes a violation with these events as its evidence.
    public Violation violates(Invariant invariant, String kind) {
        return new Violation(
                invariant,
                kind,
                "call " + plan.name() + ": "
                        + events.stream().map(CallEvent::describe).collect(Collectors.joining("; ")));
    }
}
