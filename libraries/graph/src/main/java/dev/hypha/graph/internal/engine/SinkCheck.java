package dev.hypha.graph.internal.engine;

import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.ResultLines;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.NumberMail;
import dev.hypha.graph.internal.edges.UnreadIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds out before the graph is loaded whether the results could be written.
final class SinkCheck {
    private SinkCheck() {}

    static void requireFit(GraphSink sink, GraphSource source) {
        if (UnreadIds.hasTextIds(source) && !sink.takesTextIds()) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "the ids of " + Descriptions.of(source) + " are texts, and the sink takes only numbers; use"
                            + " GraphSink.callbackWithTextIds, or let your sink implement takesTextIds");
        }
    }

    /// Each worker puts a mark into the folder, and looks for that of the first one. If the folder does not exist yet,
    /// the nearest one above it serves, so that a job that fails leaves nothing.
    ///
    /// Needs all workers, unless some are of an older release.
    static void requireFolder(FileSink sink, Worker.Run run, Assignment assignment, Links links)
            throws IOException, InterruptedException {
        List<Path> folders = Stream.iterate(
                        sink.directory().toAbsolutePath().resolve(ResultLines.STAGING),
                        Objects::nonNull,
                        Path::getParent)
                .toList();
        int levels =
                (int) folders.stream().takeWhile(each -> !Files.exists(each)).count();
        Path own = mark(folders, levels, run, assignment.worker());
        try {
            Files.write(own, new byte[0]);
        } catch (IOException e) {
            throw new GraphException(Kind.SINK, "results cannot be written to the folder " + sink.directory(), e);
        }
        try {
            if (assignment.workers() > 1 && !run.hasOlderWorkers()) {
                Path first = mark(
                        folders,
                        (int) NumberMail.gather(links, assignment, levels).getFirst()[0],
                        run,
                        0);
                boolean finds = LateFiles.appear(() -> Files.exists(first));
                List<long[]> found = NumberMail.gather(links, assignment, finds ? 1 : 0);
                for (int worker = 0; worker < found.size(); worker++) {
                    if (found.get(worker)[0] == 0) {
                        throw unshared(sink, worker);
                    }
                }
            }
        } finally {
            Files.deleteIfExists(own);
        }
    }

    private static Path mark(List<Path> folders, int levels, Worker.Run run, int worker) {
        return folders.get(Math.min(levels, folders.size() - 1))
                .resolve(".hypha-" + run.name().replace('/', '-') + "." + worker);
    }

    private static GraphException unshared(FileSink sink, int worker) {
        return new GraphException(
                Kind.SINK,
                "the nodes of the workers 0 and " + worker + " do not share the folder " + sink.directory()
                        + ", so the results could not be published; set sink.path to a folder that all nodes have"
                        + " mounted or to a bucket, or set execution.workers to 1");
    }
}
