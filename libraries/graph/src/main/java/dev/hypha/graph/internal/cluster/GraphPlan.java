package dev.hypha.graph.internal.cluster;

import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.internal.EngineAccess;
import dev.hypha.graph.internal.edges.JobQuery;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobPath;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.text.Options;
import dev.hypha.text.internal.FileSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// A submitted graph job.
///
/// @param spec the job
public record GraphPlan(JobSpec spec) implements JobPlan {
    static JobSpec spec(JobPlan plan) {
        return ((GraphPlan) plan).spec;
    }

    /// The scope of a job's checkpoints in a store.
    public static String checkpoints(String job) {
        return "graph/" + job;
    }

    public static StoreSettings settings(MasterSettings settings) {
        return new StoreSettings(settings.store(), settings.options());
    }

    static MasterSettings settings(StoreSettings settings) {
        return new MasterSettings(settings.store(), settings.options());
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public StoreSettings checkpoints() {
        return spec.checkpoint().every() == 0
                ? StoreSettings.IN_MEMORY
                : new StoreSettings(spec.checkpoint().store(), spec.checkpoint().options());
    }

    @Override
    public List<JobPath> paths() {
        List<JobPath> paths = new ArrayList<>(checkpoints().paths());
        sources().forEach(each -> paths.add(input(each)));
        pathsIn(spec.sink()).forEach(each -> paths.add(JobPath.of(each)));
        if (!spec.state().path().isEmpty()) {
            paths.add(JobPath.of(spec.state().path()));
        }
        return paths;
    }

    private Stream<String> sources() {
        Map<String, String> source = spec.source();
        if (!"graphalytics".equals(source.get("type"))) {
            return pathsIn(source);
        }
        return EngineAccess.access().source(spec) instanceof EdgeListSource pair
                ? Stream.concat(Stream.of(pair.edges()), pair.vertices().stream())
                        .map(Path::toString)
                : Stream.of(".e", ".v").map(suffix -> source.get("path") + suffix);
    }

    private static Stream<String> pathsIn(Map<String, String> section) {
        boolean isQuery = "query".equals(section.get("type"));
        return section.keySet().stream()
                .filter(key -> isQuery
                        ? key.startsWith(JobQuery.TABLES)
                        : key.equals("vertices") || JobPath.isNamedBy(Options.bare(key)))
                .sorted()
                .map(key -> section.getOrDefault(key, ""));
    }

    private static JobPath input(String path) {
        try {
            FileSet files = FileSet.of(path);
            return JobPath.input(files.top(), files.pattern().map(Object::toString));
        } catch (PatternSyntaxException e) {
            return JobPath.input(path, Optional.empty()); // workers take it literally too
        }
    }

    @Override
    public String scope(String job) {
        return checkpoints(job);
    }

    @Override
    public JobEnding ended(JobState how, String reason) {
        Kind kind = how == JobState.CANCELLED ? Kind.CANCELLED : Kind.FAILED;
        return new GraphEnding(new JobEnd(Optional.empty(), kind.code() + " " + reason));
    }
}
