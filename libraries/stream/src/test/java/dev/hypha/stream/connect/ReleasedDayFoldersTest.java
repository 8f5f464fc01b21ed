package dev.hypha.stream.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.HalfPublishedDays;
import dev.hypha.stream.View;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.text.internal.PathPartitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A sink by day finds the markers of a release, and SQL knows that release's files by their names.
@Timeout(120)
class ReleasedDayFoldersTest {
    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        HalfPublishedDays.begin(FileSink.into(Path.of(arguments[0])));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("day-folders.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aBatchThatAReleaseHasBegunIsCompletedOnce(Path fixture, @TempDir Path folder) throws Exception {
        Fixtures.unpack(fixture, folder);
        List<Path> published = FileSinkTest.files(folder.resolve("day=1970-01-01"));
        assertEquals(2, published.size());
        for (Path each : published) {
            assertTrue(PathPartitions.isResultOfDay("day=1970-01-01/" + each.getFileName()), each::toString);
            Files.delete(each); // as a consumer does
        }

        HalfPublishedDays.finish(FileSink.into(folder));

        assertEquals(
                List.of("/missing"),
                FileSinkTest.read(JsonLines.<View>in(folder).matching("day=*/*")).stream()
                        .map(View::page)
                        .toList());
    }
}
