package dev.hypha.rollout.spi;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Steps that end with a health check and a checkpoint. A pause never falls between them.
///
/// @param name unique in its plan
/// @param steps the options of each step, with its `type`
/// @param health overrides the settings `health.*`
public record Stage(String name, List<Map<String, Object>> steps, Map<String, Object> health) {

    /// Begins a stage.
    ///
    /// @param name its name
    /// @return a stage without steps
    public static Stage named(String name) {
        return new Stage(name, List.of(), Map.of());
    }

    /// Adds a step.
    ///
    /// @param type its kind
    /// @param options texts, numbers, booleans, lists and maps
    /// @return a new stage
    public Stage step(String type, Map<String, ?> options) {
        Map<String, Object> step = new TreeMap<>(options);
        step.put("type", type);
        return new Stage(name, Stream.concat(steps.stream(), Stream.of(step)).toList(), health);
    }

    /// Sets the options of the health check.
    ///
    /// @param options such as `tries`, or `type` with the value `none`
    /// @return a new stage
    public Stage checking(Map<String, ?> options) {
        return new Stage(name, steps, new TreeMap<>(options));
    }
}
