package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.HalfPublishedDays;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.text.internal.PathPartitions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A sink by day finds the markers that a release has left in a bucket, and SQL knows its objects by their names.
@Tag("process")
@Timeout(300)
class ReleasedBucketDaysTest {
    private static final ObjectPath TOP = new ObjectPath("hypha", "released-days");

    /// Writes each object as a file into a folder.
    public static void main(String[] arguments) throws Exception {
        S3Storage.configure(Server.settings());
        HalfPublishedDays.begin(FileSink.intoBucket(TOP.toString()));
        BucketFixtures.download(TOP, Path.of(arguments[0]));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("bucket-days.zip");
    }

    private static List<ObjectPath> results() throws IOException {
        return Server.results(TOP).stream()
                .filter(each -> PathPartitions.isResultOfDay(TOP.relativize(each)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aBatchThatAReleaseHasBegunIsCompletedOnce(Path fixture, @TempDir Path folder) throws Exception {
        S3Storage.configure(Server.settings());
        Fixtures.unpack(fixture, folder);
        BucketFixtures.upload(folder, TOP);
        assertEquals(2, results().size());
        Server.store().delete(results()); // as a consumer does

        HalfPublishedDays.finish(FileSink.intoBucket(TOP.toString()));

        assertEquals(1, results().size());
        assertHas(Server.text(results().getFirst()), "/missing");
    }
}
