package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.GraphCopy;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.SharedPartitioner;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.TopologyLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A graph that stays in this process's memory for several programs. The parts of the topology that a kind of program
/// needs are loaded when the first program of that kind runs.
///
/// A source that [needs a copy][GraphSource#needsCopy] is read when the first job is described.
///
/// Thread safe; jobs may run concurrently.
public final class GraphSession {
    private static final Logger LOG = LoggerFactory.getLogger(GraphSession.class);

    private final GraphSource source;
    private final int workers;
    private final Partitioner partitioner;
    private final Map<Key, Topology> topologies = new ConcurrentHashMap<>();
    private final List<EdgeSpace> opened = new ArrayList<>();
    private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();
    private @Nullable GraphCopy copy;
    private EdgeSpace.Opener spaces = () -> EdgeSpace.MEMORY;

    private record Key(Assignment assignment, Needs needs) {}

    private GraphSession(GraphSource source, int workers, Partitioner partitioner) {
        this.source = source;
        this.workers = workers;
        this.partitioner = new SharedPartitioner(partitioner);
    }

    /// Creates a session. Nothing is loaded yet.
    ///
    /// @param source the graph
    /// @param workers the number of worker threads
    /// @param partitioner how the graph is divided among them
    /// @return the session
    public static GraphSession of(GraphSource source, int workers, Partitioner partitioner) {
        return new GraphSession(source, workers, partitioner);
    }

    /// Keeps edges outside of memory. Must be called before the first job.
    ///
    /// @param type the name of a [dev.hypha.graph.spi.RowStoreProvider] on the class path, such as `rocksdb`
    /// @param directory a directory on a local disk that only this session uses
    public void state(String type, Path directory) {
        spaces = () -> EdgeSpace.open(type, directory.resolve("space-" + opened.size()));
    }

    /// Describes a job over this graph, with the session's number of workers, which must not be changed.
    ///
    /// @param program the program that vertices run
    /// @return the job
    public GraphJob job(GraphProgram program) {
        return onSession(GraphJob.of(scanned(), program));
    }

    /// As [#job(GraphProgram)], for a program whose parameters name vertices of a [TextIdSource].
    ///
    /// @param program as for [GraphJob#of(GraphSource, Function)]
    /// @return the job
    public GraphJob job(Function<VertexIds, GraphProgram> program) {
        return onSession(GraphJob.of(scanned(), program));
    }

    private GraphJob onSession(GraphJob job) {
        return job.workers(workers)
                .partitioner(partitioner)
                .sharingWarnings(warned)
                .topologies((scanned, assignment, needs, _, _) -> topologies.computeIfAbsent(
                        new Key(assignment, needs), key -> load(scanned, assignment, needs)));
    }

    private synchronized GraphSource scanned() {
        if (copy == null && source.needsCopy()) {
            copy = GraphCopy.of(source);
            copy.notes().forEach(LOG::warn);
        }
        return copy == null ? source : copy;
    }

    private Topology load(GraphSource scanned, Assignment assignment, Needs needs) {
        EdgeSpace space;
        try {
            synchronized (opened) {
                space = spaces.open();
                opened.add(space);
            }
        } catch (IOException e) {
            throw new GraphException(Kind.FAILED, "there is no place for edges", e);
        }
        return TopologyLoader.load(scanned, partitioner, assignment, needs, space, Optional.empty());
    }

    /// Unloads the graph. No job may be running.
    public synchronized void clear() {
        topologies.clear();
        if (copy != null) {
            copy.close();
            copy = null;
        }
        try {
            for (EdgeSpace space : opened) {
                space.close();
            }
        } catch (IOException e) {
            throw new GraphException(Kind.FAILED, "edges cannot be deleted", e);
        }
        opened.clear();
    }
}
