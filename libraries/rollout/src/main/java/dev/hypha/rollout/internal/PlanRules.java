package dev.hypha.rollout.internal;

import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The limits and gates of a plan, and what its check has found. They are stored as JSON in one of its settings,
/// because the client stores the record that the driver has checked, and a client of the second release would drop
/// a field that it does not know.
///
/// @param format 1; 0 stands for a plan of the second release
/// @param maxFailures a wave starts no more tasks once so many have failed
/// @param maxRetries for each task
/// @param gates by the wave that they precede
/// @param numerals texts among the plan's values that were written as numbers, such as `1e-3`
/// @param listsInBrackets the option `lists-in-brackets`, if the plan has it
public record PlanRules(
        int format,
        Optional<Integer> maxFailures,
        Optional<Integer> maxRetries,
        Map<Integer, Gate> gates,
        Set<String> numerals,
        List<String> warnings,
        Optional<Boolean> listsInBrackets) {
    static final int FORMAT = 1;
    static final String SETTING = "$rules";

    private static final PlanRules NONE =
            new PlanRules(0, Optional.empty(), Optional.empty(), Map.of(), Set.of(), List.of(), Optional.of(true));

    /// What a wave waits for besides the lower ones.
    ///
    /// @param delay the time since the last of their tasks has ended
    record Gate(Duration delay, boolean approval) {
        static final Gate OPEN = new Gate(Duration.ZERO, false);
    }

    public static PlanRules of(PlanRecord plan) {
        return plan.settings().get(SETTING) instanceof String json ? Texts.read(json, PlanRules.class) : NONE;
    }

    Gate gate(int wave) {
        return gates.getOrDefault(wave, Gate.OPEN);
    }

    PlanRules warningOf(List<String> found) {
        return new PlanRules(format, maxFailures, maxRetries, gates, numerals, found, listsInBrackets);
    }

    /// A sentence for each limit and gate.
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        maxFailures.ifPresent(max ->
                lines.add("a wave stops when " + max + " of its tasks " + (max == 1 ? "has" : "have") + " failed"));
        maxRetries.ifPresent(max -> lines.add("a task can be retried " + (max == 1 ? "once" : max + " times")));
        new TreeMap<>(gates).forEach((wave, gate) -> {
            if (gate.delay().isPositive()) {
                lines.add("wave " + wave + " waits for " + Durations.text(gate.delay()));
            }
            if (gate.approval()) {
                lines.add("wave " + wave + " waits for an approval");
            }
        });
        return lines;
    }
}
