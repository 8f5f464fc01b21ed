package dev.hypha.graph;

import dev.hypha.graph.internal.edges.BucketEdges;
import dev.hypha.graph.internal.edges.EdgeParts;
import dev.hypha.graph.internal.edges.SourceWarnings;
import dev.hypha.graph.internal.edges.TextIdFiles;
import dev.hypha.graph.internal.edges.UnreadIds;
import dev.hypha.graph.internal.engine.IgnoredWeights;
import dev.hypha.spi.internal.ObjectPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Warnings about settings that are valid, but rarely intended.
public final class JobNotes {
    private JobNotes() {}

    /// Lists what to check before a job runs. This looks for its files on this machine, and reads only their
    /// first rows.
    ///
    /// @param spec the job
    /// @return the warnings, one per line
    public static List<String> of(JobSpec spec) {
        List<String> notes = new ArrayList<>(onSink(spec).stream().toList());
        GraphSource source = spec.openSource();
        if (Algorithms.unitOf(spec.algorithm()).isEmpty()) {
            GraphProgram program = spec.openProgram(UnreadIds.of(source), notes::add);
            IgnoredWeights.warning(source, program).ifPresent(notes::add);
        }
        notes.addAll(Namesakes.of(spec));
        if (TextIdFiles.filesOf(source) instanceof BucketEdges) {
            return notes; // this machine may have no keys, and should download nothing
        }
        for (String key : JobPaths.sourceKeys(spec)) {
            Optional.ofNullable(spec.source().get(key))
                    .filter(path -> !ObjectPath.is(path) && isMissing(spec, path))
                    .ifPresent(path -> notes.add("source." + key + ": there is no " + path
                            + " on this machine; the nodes that work for the job need it"
                            + (Path.of(path).isAbsolute()
                                    ? ""
                                    : ", and look for it from the folders that they were started in")));
        }
        notes.addAll(SourceWarnings.of(source));
        return notes;
    }

    /// Warns if results are discarded, and the job does not say explicitly that this is intended.
    ///
    /// @param spec the job
    /// @return the warning, or empty if the job has a sink, even if that is `none`
    public static Optional<String> onSink(JobSpec spec) {
        return spec.sink().isEmpty()
                ? Optional.of(
                        "the job has no sink, so its results are thrown away; add 'sink: {type: files, path: ...}',"
                                + " or 'sink: none' if that is meant")
                : Optional.empty();
    }

    private static boolean isMissing(JobSpec spec, String path) {
        boolean pair = "graphalytics".equals(spec.source().get("type"));
        Stream<String> names = pair ? Stream.of(path + ".e", path + ".e.gz") : Stream.of(path);
        return names.noneMatch(EdgeParts::exists);
    }
}
