package dev.hypha.units.internal;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The states of one unit that no other continues. There is one, unless the unit was changed while all copies of its
/// state were out of reach.
///
/// @param ends the one with the latest choice of an operator comes first
record Histories(List<End> ends) {
    static final Histories NONE = new Histories(List.of());

    private static final Comparator<End> LATEST_FIRST = Comparator.<End>comparingLong(each -> each.state.chosenMillis())
            .thenComparingLong(each -> each.state.counter())
            .thenComparing(each -> each.signed.state())
            .reversed();

    record End(Signed signed, UnitState state) {}

    Histories with(Signed signed, UnitState state) {
        if (ends.stream().anyMatch(each -> each.state.equals(state) || each.state.continues(state))) {
            return this;
        }
        return new Histories(Stream.concat(
                        ends.stream().filter(each -> !state.continues(each.state)), Stream.of(new End(signed, state)))
                .sorted(LATEST_FIRST)
                .toList());
    }

    List<Signed> signed() {
        return ends.stream().map(End::signed).toList();
    }

    /// What the worker serves: the latest choice, and the versions of all histories.
    Optional<UnitState> merged() {
        return ends.stream().map(End::state).reduce(UnitState::including);
    }

    Optional<String> conflict() {
        return merged().filter(_ -> ends.size() > 1)
                .map(all -> "HYP-UNIT-012 " + all.name()
                        + " was changed without knowledge of its earlier state. The choices are "
                        + ends.stream()
                                .map(each -> each.state.active().isEmpty()
                                        ? "none"
                                        : each.state.active() + " (" + Instant.ofEpochMilli(each.state.chosenMillis())
                                                + ")")
                                .collect(Collectors.joining(", "))
                        + "; the first holds, and all versions are kept. Confirm one with 'hypha unit activate'");
    }
}
