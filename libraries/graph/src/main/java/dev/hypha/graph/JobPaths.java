package dev.hypha.graph;

import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.graph.internal.BucketSink;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.TypedPath;
import java.util.Map;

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
        if (!ObjectPath.is(source)) {
            check(problems, "source.path", source);
            check(problems, "source.vertices", spec.source().getOrDefault("vertices", ""));
        }
        if (!(spec.openSink() instanceof BucketSink)) {
            check(problems, "sink.path", spec.sink().getOrDefault("path", ""));
        }
        check(problems, "state.path", spec.state().path());
        Map<String, String> ofStore =
                StorePaths.problems(spec.checkpoint().store(), spec.checkpoint().options());
        ofStore.forEach((option, problem) -> problems.add("checkpoint." + option + " " + problem));
        problems.refuse();
        return spec;
    }

    private static void check(Problems problems, String key, String path) {
        TypedPath.problem(path).ifPresent(problem -> problems.add(key + " " + problem));
    }
}
