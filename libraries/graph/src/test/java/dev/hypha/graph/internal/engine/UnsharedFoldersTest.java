package dev.hypha.graph.internal.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.graph.Command;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobProgress.Phase;
import dev.hypha.graph.Report;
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
import java.util.concurrent.TimeUnit;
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

            assertEquals(
                    isShared ? DriverEvent.Committed.class : DriverEvent.Unshared.class,
                    events.take().getClass());
            assertEquals(isShared, checkpoints.latest().isPresent());
            assertEquals(!isShared, warnings.toString().contains("HYP-GRAPH-013"));
        }
    }

    @Test
    void piecesThatAppearLateCount() throws InterruptedException {
        CheckpointCatalog ofDriver = new CheckpointCatalog(new MemoryCheckpointStore(), "graph/job");
        CheckpointCatalog ofWorker = new CheckpointCatalog(new MemoryCheckpointStore(), "graph/job");
        BlockingQueue<DriverEvent> events = new LinkedBlockingQueue<>();
        try (Checkpoints checkpoints =
                new Checkpoints(ofDriver, 1, new Resumption(new ConnectedComponents(), 9), events::add, _ -> {})) {
            checkpoints.lookForPieces();
            checkpoints.prepare(0);
            long number = ((DriverEvent.CheckpointReady) events.take()).checkpoint();
            checkpoints.begin(new Barrier(1, 1, 1, List.of()));
            checkpoints.commit(0, number, List.of(Pieces.stored(ofWorker.write(number, 0, out -> out.write(7)))));

            assertNull(events.poll(100, TimeUnit.MILLISECONDS), "it still looks");
            var _ = ofDriver.write(number, 0, out -> out.write(7));

            assertInstanceOf(DriverEvent.Committed.class, events.take());
        }
    }

    private static List<DriverEffect> report(Driver driver, Report report) {
        return driver.on(new DriverEvent.Reported(0, 0, report));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAMissWorkersStoreNothingMore(boolean pauses) {
        Driver driver = new Driver(new ConnectedComponents(), 100, 1, 1);
        var _ = driver.on(new DriverEvent.Launched(0, 1, Optional.empty()));
        var _ = driver.on(new DriverEvent.CheckpointReady(0, 7));
        var _ = report(driver, new Report.Loaded(10, 20, 30));
        var _ = report(driver, new Report.Stepped(0, 10, 0, 0, List.of()));
        var _ = driver.on(pauses ? new DriverEvent.Pause() : new DriverEvent.Resume());
        var _ = report(driver, new Report.Stepped(1, 10, 0, 0, List.of()));
        assertEquals(List.of(new DriverEffect.Commit(0, 7, List.of())), report(driver, new Report.Saved(7, List.of())));

        assertEquals(List.of(), driver.on(new DriverEvent.Unshared(0, 7)));

        assertEquals(pauses ? Phase.PAUSED : Phase.SUPERSTEP, driver.progress().phase());
        var _ = driver.on(new DriverEvent.Resume());
        List<DriverEffect> next = report(driver, new Report.Stepped(2, 10, 0, 0, List.of()));
        assertEquals(
                List.of(new DriverEffect.Send(
                        0, new Command.Step(3, driver.progress().aggregated()))),
                next);
    }
}
