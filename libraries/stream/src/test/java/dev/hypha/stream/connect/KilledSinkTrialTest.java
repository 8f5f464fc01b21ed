package dev.hypha.stream.connect;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kills processes that write to a file sink: twice in the build, and 50 times with `-Dhypha.trial=true`.
@Timeout(900)
@Tag("trial")
@Tag("process")
class KilledSinkTrialTest {
    @TempDir
    Path folder;

    private static Sink.Context<String> lane(String name) {
        return new Sink.Context<>(name, DataType.of(String.class), Optional.empty());
    }

    private static FileSink<String> sink(Path folder) {
        return FileSink.<String>into(folder).asText();
    }

    private static List<String> results(long number) {
        return IntStream.range(0, 100).mapToObj(line -> number + "." + line).toList();
    }

    /// Appends a line to one folder, and publishes to another until it is killed, or the test's process ends.
    static void main(String[] folders) throws Exception {
        ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
        try (var appender = sink(Path.of(folders[0])).open(lane("killed"));
                var publisher = sink(Path.of(folders[1])).openTransactions(lane("once"))) {
            appender.write(List.of("whole"));
            for (long number = publisher.published() + 1; test.isAlive(); number++) {
                publisher.publish(number, results(number));
            }
        }
    }

    @Test
    void filesOfAKilledSinkAreWholeAndOnceThoughAConsumerTakesThem() throws Exception {
        Path published = Files.createDirectory(folder.resolve("published"));
        List<String> taken = new ArrayList<>();
        long last = 0;
        for (int kill = 0; kill < Trial.size(2, 50); kill++) {
            Path appended = folder.resolve("appended" + kill);
            Process writer = JvmCommand.of(getClass(), appended.toString(), published.toString())
                    .builder()
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Path file;
            try {
                await(() -> FileSinkTest.files(published).size() > 2);
                file = FileSinkTest.files(appended).getFirst();
                // A kill hardly ever hits a write, so the test adds what that would leave.
                Files.writeString(file, "ha", StandardOpenOption.APPEND);
                sink(appended).open(lane("other")).close();
                assertEquals("whole\nha", Files.readString(file), "the file of a living writer is left alone");
                take(published, taken);
            } finally {
                writer.destroyForcibly().waitFor();
            }
            sink(appended).open(lane("other")).close();
            assertEquals("whole\n", Files.readString(file));
            take(published, taken);
            try (var successor = sink(published).openTransactions(lane("once"))) {
                last = successor.published() + 1;
                successor.publish(last - 1, results(last - 1));
                successor.publish(last, results(last));
            }
            take(published, taken);
        }
        assertSameBag(
                LongStream.rangeClosed(1, last)
                        .boxed()
                        .flatMap(number -> results(number).stream())
                        .toList(),
                taken,
                "");
        assertEquals(
                1,
                FileSinkTest.files(published.resolve(".hypha/lanes/once.lane")).size(),
                "no drafts are left");
    }

    private static void take(Path folder, List<String> lines) throws IOException {
        for (Path file : FileSinkTest.files(folder)) {
            lines.addAll(Files.readAllLines(file));
            Files.delete(file);
        }
    }
}
