package dev.hypha.graph;

import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.graph.internal.edges.JobQuery;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.TypedPath;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Refuses the paths of a new job that were typed as for a shell. [JobSpec] itself must accept them, because jobs of
/// earlier releases may have them, and their records must stay readable.
final class JobPaths {
    private JobPaths() {}

    /// @throws GraphException with all such paths
    static JobSpec checked(JobSpec spec) {
        Problems problems = new Problems();
        String source = spec.source().getOrDefault("path", "");
        if (spec.openSource() instanceof EdgeListSource pair) { // the path is only the start of the files' names
            source = pair.edges().toFile().exists() ? pair.edges().toString() : source;
        }
        for (String key : sourceKeys(spec)) {
            String path = key.equals("path") ? source : spec.source().getOrDefault(key, "");
            if (!ObjectPath.is(key.startsWith(JobQuery.TABLES) ? path : source)) {
                check(problems, "source." + key, path);
            }
        }
        if (spec.openSink() instanceof FileSink) {
            check(problems, "sink.path", spec.sink().getOrDefault("path", ""));
        }
        check(problems, "state.path", spec.state().path());
        Map<String, String> ofStore =
                StorePaths.problems(spec.checkpoint().store(), spec.checkpoint().options());
        ofStore.forEach((option, problem) -> problems.add("checkpoint." + option + " " + problem));
        problems.refuse();
        return spec;
    }

    /// The keys of a built-in source that may name files.
    static List<String> sourceKeys(JobSpec spec) {
        Stream<String> tables = spec.source().keySet().stream().filter(key -> key.startsWith(JobQuery.TABLES));
        return Sources.BUILT_IN.contains(spec.source().getOrDefault("type", ""))
                ? Stream.concat(Stream.of("path", "vertices"), tables.sorted()).toList()
                : List.of();
    }

    private static void check(Problems problems, String key, String path) {
        TypedPath.problem(path).ifPresent(problem -> problems.add(key + " " + problem));
    }
}
