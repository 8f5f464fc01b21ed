package dev.hypha.stream.connect;

import static dev.hypha.stream.Bags.assertSameBag;

import dev.hypha.stream.HalfPublishedJob;
import dev.hypha.stream.Releases;
import dev.hypha.stream.View;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The file sink finds the marker that a release has left in its folder.
@Timeout(120)
class ReleasedFileSinkTest {
    @TempDir
    Path folder;

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        HalfPublishedJob.begin(FileSink.into(folder.resolve("results")), folder);
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void whatAReleaseHasPublishedIsNotPublishedAgain(String release) throws Exception {
        Releases.unpack(release, "file-sink.zip", folder);
        Path results = folder.resolve("results");
        // A reader has taken the files away. Otherwise a second publication would replace them unnoticed.
        Path taken = Files.createDirectory(folder.resolve("taken"));
        try (Stream<Path> files = Files.list(results)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.move(file, taken.resolve(file.getFileName()));
            }
        }

        HalfPublishedJob.finish(FileSink.into(results), folder);

        assertSameBag(
                HalfPublishedJob.RESULTS.stream()
                        .map(ReleasedFileSinkTest::line)
                        .toList(),
                Stream.concat(Releases.published(taken).stream(), Releases.published(results).stream())
                        .toList(),
                release);
    }

    private static String line(View view) {
        return "{\"page\":\"%s\",\"user\":%d,\"at\":\"%s\"}".formatted(view.page(), view.user(), view.at());
    }
}
