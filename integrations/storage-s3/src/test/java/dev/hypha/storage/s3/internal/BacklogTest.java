package dev.hypha.storage.s3.internal;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Many objects make no event late that is in time with few.
@Tag("process")
@Timeout(300)
class BacklogTest {
    private final ObjectPath top = Server.newPrefix();
    private final FileSource<String> source = TextLines.inBucket(top.toString()).listedEvery(ofMillis(200));

    @BeforeEach
    void connect() {
        S3Storage.configure(Server.settings());
    }

    /// Each line is a number of seconds.
    private static RunningStream start(FileSource<String> lines) {
        return StreamJob.of((in, out) -> in.events("in", String.class, lines)
                        .leftOutAfter(ofHours(2))
                        .timedByMillis(line -> 1000 * Long.parseLong(line), Duration.ZERO)
                        .keyBy(String.class, _ -> "all")
                        .window(Windows.tumbling(ofSeconds(1)))
                        .count("lines")
                        .to(out.sink("out")))
                .sink("out", new MemorySink())
                .workers(1)
                .start();
    }

    @Test
    void objectsMayHaveTheirNewestRowFirst() throws Exception {
        Parallel.forEach(
                IntStream.range(10, 60).boxed().toList(),
                object -> Copying.put(
                        top.resolve("k" + object),
                        IntStream.range(0, 500)
                                .mapToObj(row -> Integer.toString(500 * object - row))
                                .toList()));
        try (RunningStream job = start(source.once())) {
            assertEquals(0, job.join().late());
        }
    }

    @Test
    void aProducerWithManyObjectsDoesNotPushOutASlowOne() throws Exception {
        Parallel.forEach(
                IntStream.range(1000, 1560).boxed().toList(),
                second -> Server.put(top.resolve("k" + second), second + "\n"));
        try (RunningStream job = start(source)) {
            assertEquals(
                    Optional.of(Instant.ofEpochSecond(1000)),
                    Await.value(() -> job.progress().eventTime(), Optional::isPresent));
        }
    }

    @Test
    @Tag("long")
    void oldHoursDoNotEachWaitForTheWholeSilence() throws Exception {
        Parallel.forEach(
                IntStream.range(0, 40).boxed().toList(),
                hour -> Server.put(top.resolve("k" + hour), 3600 * hour + "\n"));
        try (RunningStream job = start(source)) {
            Await.until(() -> job.progress().published() == 37);
        }
    }
}
