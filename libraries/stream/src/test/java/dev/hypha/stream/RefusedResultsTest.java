package dev.hypha.stream;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(120)
class RefusedResultsTest {
    private final MemorySink taken = new MemorySink();
    private final MemoryCheckpointStore store = new MemoryCheckpointStore();

    @TempDir
    Path folder;

    /// Takes no odd user, and names only the first.
    private final class EvenSink implements TransactionalSink<Object> {
        @Override
        public Sink.Writer<Object> open(Sink.Context<Object> context) {
            return results -> taken.open(context).write(checked(results));
        }

        @Override
        public TransactionalSink.Transactions<Object> openTransactions(Sink.Context<Object> context) {
            var lane = taken.openTransactions(context);
            return new TransactionalSink.Transactions<>() {
                @Override
                public long published() throws IOException, InterruptedException {
                    return lane.published();
                }

                @Override
                public void publish(long number, Iterable<Object> results) throws IOException, InterruptedException {
                    lane.publish(number, checked(results));
                }
            };
        }

        private static Iterable<Object> checked(Iterable<Object> results) {
            long position = 0;
            for (Object result : results) {
                if (((View) result).user() % 2 == 1) {
                    throw new RefusedResultsException(Map.of(position, "it is \"odd\"; allow that"));
                }
                position++;
            }
            return results;
        }
    }

    /// Writes a fixture into a folder: a checkpoint with results, and the files for those that are refused, as a worker
    /// leaves them that is killed before the next checkpoint.
    public static void main(String[] arguments) throws Exception {
        Path live = Fixtures.scratch();
        try (CheckpointStore files = FileCheckpointStore.open(live)) {
            StreamJob job = new RefusedResultsTest().job().exactlyOnce(files, ofSeconds(60));
            assertThrows(StreamException.class, () -> job.start().join());
            Fixtures.copy(live, Path.of(arguments[0], "store"));
            job.refusedTo("out", Path.of(arguments[0])).start().join();
        }
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("refused.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aResultThatAReleaseHasSetAsideGetsNoSecondFile(Path fixture) throws Exception {
        Fixtures.unpack(fixture, folder);
        assertEquals(2, setAside().size());

        try (CheckpointStore files = FileCheckpointStore.open(folder.resolve("store"))) {
            assertOnlyTheOddOnesAreAside(job().exactlyOnce(files, ofSeconds(60))
                    .refusedTo("out", folder)
                    .start()
                    .join());
        }
    }

    private StreamJob job() {
        return StreamJob.of((in, out) -> in.events(
                                "in",
                                View.class,
                                Generator.of(user -> View.of("/", user, 0)).limit(5))
                        .to(out.sink("out")))
                .sink("out", new EvenSink())
                .workers(1);
    }

    private List<String> setAside() throws IOException {
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
            for (Path file : files) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines.stream().sorted().toList();
    }

    private void assertOnlyTheOddOnesAreAside(StreamProgress done) throws IOException {
        assertEquals(List.of(View.of("/", 0, 0), View.of("/", 2, 0), View.of("/", 4, 0)), taken.received());
        assertEquals(Stream.of(1, 3).map("""
                {"reason":"it is \\"odd\\"; allow that","result":{"page":"/","user":%d,"at":"1970-01-01T00:00:00Z"}}"""::formatted).toList(), setAside());
        assertEquals(List.of(3L, 2L, 0L), List.of(done.published(), done.refused(), done.late()));
        assertHas(done.explanation(), "output 'out' has refused: 2, written aside");
    }

    @Test
    void theJobNamesTheResultAndGoesOnWhenItMaySetItAside() throws Exception {
        StreamJob job = job().exactlyOnce(store, ofSeconds(60));
        StreamException ended =
                assertThrows(StreamException.class, () -> job.start().join());
        assertHas(ended, "refuses the result {\"page\":\"/\",\"user\":1,");
        assertHas(ended, "'sinks.out.refused-to: FOLDER'");

        assertOnlyTheOddOnesAreAside(job.refusedTo("out", folder).start().join());
    }

    @Test
    void atLeastOnceSetsThemAsideToo() throws Exception {
        assertOnlyTheOddOnesAreAside(job().refusedTo("out", folder).start().join());
    }

    @Test
    void aJobFileNamesTheFolder() {
        String job = TestParts.job(folder).replace("out: {", "out: {refused-to: '" + folder + "', ");

        assertEquals(
                Map.of("out", folder),
                new SpecReader(StreamSpec.parse(job), "").parts(false).plan().refusedFolders());
        assertHas(
                assertThrows(StreamException.class, job().refusedTo("typo", folder)::dryRun),
                "names the output 'typo'");
    }
}
