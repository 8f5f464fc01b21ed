package dev.hypha.graph;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Describes the sections of a [JobSpec] for people.
final class SpecText {
    private SpecText() {}

    /// Describes a section of a job that has a type.
    static String typed(String key, Map<String, String> values) {
        Map<String, String> rest = new TreeMap<>(values);
        String type = rest.remove(key);
        return with(type == null ? "" : type, rest);
    }

    /// Describes a type with its options, such as `files (path /data/ranks)`.
    static String with(String type, Map<String, String> options) {
        return options.isEmpty()
                ? type
                : type
                        + new TreeMap<>(options)
                                .entrySet().stream()
                                        .map(each -> each.getKey() + " " + each.getValue())
                                        .collect(Collectors.joining(", ", " (", ")"));
    }

    /// Describes the destination of results.
    static String ofSink(Map<String, String> sink) {
        return sink.getOrDefault("type", "none").equals("none") ? "nowhere" : typed("type", sink);
    }

    static String of(JobSpec.Schema schema) {
        return (schema.directed() ? "directed, " : "undirected, ") + (schema.weighted() ? "with" : "without")
                + " weights";
    }

    static String of(JobSpec.Execution execution) {
        return execution.workers() + (execution.workers() == 1 ? " worker" : " workers") + ", at most "
                + execution.workersPerNode() + " on a node"
                + (execution.selector().isEmpty() ? "" : " with " + execution.selector()) + "; "
                + execution.partitions() + " " + execution.partitioner() + " partitions"
                + (execution.supersteps() == Integer.MAX_VALUE
                        ? ""
                        : "; at most " + execution.supersteps() + " supersteps");
    }

    static String of(JobSpec.Checkpointing checkpoint) {
        return checkpoint.every() == 0
                ? "none"
                : "every " + checkpoint.every() + " supersteps, to " + with(checkpoint.store(), checkpoint.options());
    }

    static String of(JobSpec.State state) {
        return with(state.type(), state.path().isEmpty() ? Map.of() : Map.of("path", state.path()));
    }
}
