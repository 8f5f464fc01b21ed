package dev.hypha.graph.internal.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.graph.Command;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.RmatSource;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Workers whose nodes have folders of their own under one path.
@Timeout(120)
class UnsharedFoldersTest {
    @TempDir
    private Path folder;

    private Callable<String> loading(int number, Path sink, Links links) {
        Worker.Job job = new Worker.Job(
                new RmatSource(4, 2, 1),
                _ -> new ConnectedComponents(),
                FileSink.into(sink),
                (_, _, _, _, _) -> {
                    throw new GraphException(GraphException.Kind.SOURCE, "loading has begun");
                },
                Worker.Spaces.MEMORY);
        Assignment assignment = new Assignment(2, number, List.of(0, 1));
        return () -> {
            try (Worker worker = new Worker(
                    job, new Worker.Run("job", "job/0", false), assignment, links, Optional.empty(), _ -> {})) {
                return assertThrows(GraphException.class, () -> worker.perform(new Command.Load()))
                        .getMessage();
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"one, loading has begun", "other, the nodes of the workers 0 and 1 do not share the folder"})
    void allWorkersMustFindTheSinkBeforeTheyLoad(String second, String expected) throws Exception {
        List<Links> links = MemoryLinks.between(2);
        Path own = Files.createDirectories(folder.resolve("one")).resolve("ranks");
        Path other = Files.createDirectories(folder.resolve(second)).resolve("ranks");
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<String> each :
                    threads.invokeAll(List.of(loading(0, own, links.get(0)), loading(1, other, links.get(1))))) {
                assertHas(each.get(), expected);
            }
        }
        try (Stream<Path> left = Files.walk(folder)) {
            assertEquals(List.of(), left.filter(Files::isRegularFile).toList());
        }
    }

    @Test
    void aSinkThatIsAFileFailsBeforeLoading() throws Exception {
        Path file = Files.writeString(folder.resolve("ranks"), "of another program");

        assertHas(loading(0, file, MemoryLinks.between(2).getFirst()).call(), "HYP-GRAPH-006", file.toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckpointCountsOnlyIfTheDriverFindsItsPieces(boolean isShared) throws InterruptedException {
        CheckpointCatalog ofDriver = new CheckpointCatalog(new MemoryCheckpointStore(), "graph/job");
        CheckpointCatalog ofWorker =
                isShared ? ofDriver : new CheckpointCatalog(new MemoryCheckpointStore(), "graph/job");
        BlockingQueue<DriverEvent> events = new LinkedBlockingQueue<>();
        List<String> warnings = new CopyOnWriteArrayList<>();
        try (Checkpoints checkpoints = new Checkpoints(
                ofDriver, 1, new Resumption(new ConnectedComponents(), 9), events::add, warnings::add)) {
            checkpoints.lookForPieces();
            checkpoints.prepare(0);
            long number = ((DriverEvent.CheckpointReady) events.take()).checkpoint();
            checkpoints.begin(new Barrier(1, 1, 1, List.of()));

            checkpoints.commit(0, number, List.of(Pieces.stored(ofWorker.write(number, 0, out -> out.write(7)))));

            assertEquals(isShared, events.take() instanceof DriverEvent.Committed);
            assertEquals(isShared, checkpoints.latest().isPresent());
            assertEquals(!isShared, warnings.toString().contains("HYP-GRAPH-013"));
        }
    }
}
