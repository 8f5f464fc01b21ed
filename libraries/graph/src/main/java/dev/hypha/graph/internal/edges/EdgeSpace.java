package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.WorkerStart;
import dev.hypha.graph.spi.RowStore;
import dev.hypha.graph.spi.RowStoreProvider;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.Services;
import dev.hypha.spi.internal.StoreFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The place where one worker keeps edges: in memory, or in a directory that is deleted at the end.
public interface EdgeSpace extends Closeable {
    /// Keeps edges in memory.
    EdgeSpace MEMORY = new EdgeSpace() {
        @Override
        public Edges edges(EdgeLayout layout) {
            return new EdgeTable(layout);
        }

        @Override
        public void close() {}
    };

    /// Begins a table of edges.
    Edges edges(EdgeLayout layout) throws IOException;

    @Override
    void close() throws IOException;

    /// Opens spaces for workers.
    @FunctionalInterface
    interface Opener {
        EdgeSpace open() throws IOException;
    }

    /// Opens a space.
    ///
    /// @param type `memory`, or the name of a [RowStoreProvider]
    /// @param directory a directory that only this worker uses; its content is deleted
    static EdgeSpace open(String type, Path directory) throws IOException {
        if (type.equals("memory")) {
            return MEMORY;
        }
        Map<String, RowStoreProvider> providers = new TreeMap<>();
        Services.loadWithUnit(RowStoreProvider.class).forEach(each -> providers.put(each.name(), each));
        RowStoreProvider provider = providers.get(type);
        if (provider == null) {
            TreeSet<String> known = new TreeSet<>(providers.keySet());
            known.add("memory");
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "state.type is one of " + known + " here, was '" + type + "'; the artifact graph-" + type
                            + " may have it");
        }
        NodeFolder.deleteTree(directory);
        StoreFiles.createFolder(directory);
        Path spill = Files.createDirectory(directory.resolve("spill"));
        RowStore store = provider.open(Files.createDirectory(directory.resolve("rows")));
        return new EdgeSpace() {
            @Override
            public Edges edges(EdgeLayout layout) throws IOException {
                return new SpilledEdges(store, Files.createTempFile(spill, "edges-", ".tmp"), layout);
            }

            @Override
            public void close() throws IOException {
                store.close();
                NodeFolder.deleteTree(directory);
            }
        };
    }

    /// Opens a space for a worker on a node. Other executions of the job on this node have ended, and their data
    /// is deleted.
    static EdgeSpace open(JobSpec.State state, String node, WorkerStart start) throws IOException {
        if (state.type().equals("memory")) {
            return MEMORY;
        }
        Path all = state.path().isEmpty() ? LocalDisk.defaultFolder().resolve("hypha-graph") : Path.of(state.path());
        LocalDisk.warnIfMemory(all);
        Path job = all.resolve(node).resolve(start.job());
        String run = start.run().replace('/', '-').substring(start.job().length() + 1);
        clear(job, run);
        return open(state.type(), job.resolve(run).resolve("worker-" + start.worker()));
    }

    /// Deletes the directories of the workers of all runs but one.
    private static void clear(Path directory, String kept) throws IOException {
        if (Files.isDirectory(directory)) {
            List<Path> old;
            try (Stream<Path> found = Files.list(directory)) {
                old = found.filter(each -> !each.endsWith(kept) && Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                        .toList();
            }
            for (Path each : old) {
                try (DirectoryStream<Path> workers = Files.newDirectoryStream(each, "worker-[0-9]*")) {
                    for (Path worker : workers) {
                        if (Files.isDirectory(worker.resolve("spill"))) {
                            NodeFolder.deleteTree(worker);
                        }
                    }
                    Files.delete(each);
                } catch (DirectoryNotEmptyException | NoSuchFileException e) {
                    // It has the files of others, or another worker has deleted it.
                }
            }
        }
    }
}
