package dev.hypha.rollout;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/// A plan in a list.
///
/// @param id its name, a hyphen and twelve characters
/// @param name its name
/// @param submitted when it was submitted
/// @param state its state
/// @param tasks how many tasks have each state, by the state's text
public record PlanSummary(String id, String name, Instant submitted, RolloutState state, Map<String, Integer> tasks) {

    /// The counts for people.
    ///
    /// @return such as `1 running, 3 completed`
    public String counts() {
        return tasks.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }
}
