package dev.hypha.storage.s3.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.internal.BucketSink;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Jobs go on with the objects of a release: checkpoints with positions, the markers of a sink, and a graph's results.
@Tag("process")
@Timeout(300)
class ReleasedBucketTest {
    /// Positions have hashes of whole paths, so the objects return to the same place.
    private static final ObjectPath TOP = new ObjectPath("hypha", "released");

    private static final List<String> EARLIER = Copying.lines("earlier", 5);

    /// Writes each object as a file into a folder.
    public static void main(String[] arguments) throws Exception {
        S3Storage.configure(Server.settings());
        Copying.put(TOP.resolve("in/earlier"), EARLIER);
        copyUntil(EARLIER);
        writeComponents(3);
        BucketFixtures.download(TOP, Path.of(arguments[0]));
    }

    private static void copyUntil(List<String> published) throws Exception {
        try (CheckpointStore store = CheckpointStores.open("s3", Map.of("path", TOP + "/checkpoints"));
                RunningStream job = StreamJob.of(new Copying())
                        .source("in", TextLines.inBucket(TOP + "/in"))
                        .sink("out", FileSink.intoBucket(TOP + "/out").asText())
                        .workers(1)
                        .exactlyOnce(store, Duration.ofMillis(200))
                        .start()) {
            Await.until(() -> Server.lines(TOP.resolve("out")).containsAll(published));
            job.pause();
        }
    }

    private static void writeComponents(int partitions) throws Exception {
        Path edges = Files.writeString(Fixtures.scratch().resolve("edges"), "1 2\n3 4\n");
        var _ = GraphJob.of(EdgeListSource.of(edges), new ConnectedComponents())
                .partitions(partitions)
                .sink(new BucketSink(TOP.resolve("components")))
                .run();
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("bucket.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aStreamRepeatsNothingAndAGraphReplacesItsResults(Path fixture, @TempDir Path folder) throws Exception {
        S3Storage.configure(Server.settings());
        Fixtures.unpack(fixture, folder);
        BucketFixtures.upload(folder, TOP);
        assertEquals(EARLIER, Server.lines(TOP.resolve("out")));
        Server.store().delete(Server.results(TOP.resolve("out"))); // as a consumer does

        List<String> later = Copying.put(TOP.resolve("in/later"), Copying.lines("later", 5));
        copyUntil(later);
        assertEquals(later, Server.lines(TOP.resolve("out")));

        writeComponents(1);
        assertEquals(
                List.of("components/_SUCCESS", "components/part-00000"),
                Server.results(TOP.resolve("components")).stream()
                        .map(TOP::relativize)
                        .toList());
    }
}
