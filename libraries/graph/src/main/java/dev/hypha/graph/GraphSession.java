package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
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
import java.util.concurrent.ConcurrentHashMap;

/// A graph that stays in this process's memory for several programs. The parts of the topology that a kind of program
/// needs are loaded when the first program of that kind runs.
///
/// Thread safe; jobs may run concurrently.
public final class GraphSession {
    private final GraphSource source;
    private final int workers;
    private final Partitioner partitioner;
    private final Map<Key, Topology> topologies = new ConcurrentHashMap<>();
    private final List<EdgeSpace> opened = new ArrayList<>();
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
        return GraphJob.of(source, program)
                .workers(workers)
                .partitioner(partitioner)
                .topologies((assignment, needs, _, _) ->
                        topologies.computeIfAbsent(new Key(assignment, needs), key -> load(assignment, needs)));
    }

    private Topology load(Assignment assignment, Needs needs) {
        EdgeSpace space;
        try {
            synchronized (opened) {
                space = spaces.open();
                opened.add(space);
            }
        } catch (IOException e) {
            throw new GraphException(Kind.FAILED, "there is no place for edges", e);
        }
        return TopologyLoader.load(source, partitioner, assignment, needs, space, Optional.empty());
    }

    /// Unloads the graph. No job may be running.
    public void clear() {
        topologies.clear();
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
