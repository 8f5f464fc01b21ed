package dev.hypha.stream.connect;

import static dev.hypha.stream.connect.ConnectorsTest.assertFails;
import static dev.hypha.stream.connect.ConnectorsTest.run;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.Count;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.Input;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Times that must not make good events late, in jobs that have the real clock.
@Timeout(120)
class WrongTimesTest {
    private static final Instant NOON = Instant.parse("2025-03-01T12:00:00Z");
    private static final Instant FUTURE = Instant.parse("2962-03-01T12:00:00Z");

    private final MemoryCheckpointStore store = new MemoryCheckpointStore();
    private final AtomicLong counted = new AtomicLong();

    @TempDir
    private Path folder;

    private StreamJob counting(FileSource<View> files, UnaryOperator<Input<View>> rules, Windows<Window> windows) {
        Sink<Count<String, Window>> sum = _ -> counts -> counts.forEach(each -> counted.addAndGet(each.count()));
        return StreamJob.of((in, out) -> rules.apply(in.events("in", View.class, files))
                        .timedBy(View::at, Duration.ZERO)
                        .keyBy(String.class, View::page)
                        .window(windows)
                        .count("n")
                        .to(out.sink("out", sum)))
                .workers(1)
                .atLeastOnce(store, Duration.ofMillis(50));
    }

    private StreamJob counting(FileSource<View> files) {
        return counting(files, input -> input, Windows.tumbling(Duration.ofSeconds(1)));
    }

    private void append(Object time) throws IOException {
        Files.writeString(
                folder.resolve("a"),
                "{\"page\":\"/\",\"user\":1,\"at\":\"" + time + "\"}\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private void appendAndAwait(RunningStream job, Instant time) throws IOException {
        long before = job.progress().events();
        append(time);
        Await.until(() -> job.progress().events() > before);
        long read = job.progress().rounds();
        Await.until(() -> job.progress().rounds() > read + 1);
    }

    @Test
    void oneEventOfTheFutureClosesNoWindow() throws Exception {
        try (RunningStream job = counting(JsonLines.in(folder)).start()) {
            for (Instant time : List.of(NOON, FUTURE, NOON.plusSeconds(1), NOON.plusSeconds(2))) {
                appendAndAwait(job, time);
            }
            Await.until(() -> counted.get() == 2);
            assertEquals(0, job.progress().late());
        }
    }

    @Test
    void anOperatorResetsEventTimeThatIsInTheFuture() throws Exception {
        Supplier<StreamJob> sliding = () -> counting(
                JsonLines.in(folder), input -> input, Windows.sliding(Duration.ofSeconds(2), Duration.ofSeconds(1)));
        try (RunningStream job = sliding.get().start()) {
            for (Instant time : List.of(FUTURE, FUTURE.plusSeconds(1), NOON)) {
                appendAndAwait(job, time);
            }
            assertHas(job.progress().explanation(), "--reset-event-time");
            assertEquals(1, job.progress().late());
        }
        counted.set(0);
        for (int second : List.of(10, 20)) {
            try (RunningStream job = sliding.get().resetEventTime().start()) {
                Await.until(() -> job.progress().events() > 0);
                appendAndAwait(job, NOON.plusSeconds(second));
            }
        }
        assertEquals(2, counted.get());
    }

    @Test
    void aFinishedJobTakesLaterEventsOnlyAfterAReset() throws Exception {
        FileSource<View> once = JsonLines.<View>in(folder).once();
        append(NOON);
        run(counting(once));
        run(counting(once));
        append(NOON.plusSeconds(5));
        assertFails("resume it with --reset-event-time", counting(once));
        run(counting(once).resetEventTime());
        assertEquals(2, counted.get());
    }

    @Test
    void theClockDoesNotCloseTheWindowsOfOldEventsUnlessAsked() throws Exception {
        Windows<Window> shortest = Windows.tumbling(Duration.ofMillis(1));
        try (RunningStream job = counting(JsonLines.in(folder), input -> input.leftOutAfter(Duration.ZERO), shortest)
                .start()) {
            appendAndAwait(job, NOON);
            Await.until(() -> job.progress().explanation().toString().contains("their last events were old"));
            appendAndAwait(job, NOON);
            assertEquals(0, job.progress().late() + counted.get());
        }
        try (RunningStream _ = counting(
                        JsonLines.in(folder),
                        input -> input.leftOutAfter(Duration.ZERO).withClock(),
                        shortest)
                .start()) {
            Await.until(() -> counted.get() == 2);
        }
    }

    @Test
    void secondsAreNotTakenForJanuary1970() throws Exception {
        append(NOON.getEpochSecond());
        FileSource<View> once = JsonLines.<View>in(folder).once();
        assertFails("which as seconds would be " + NOON + "; set the source's option time-unit", counting(once));
        run(counting(once.values(EventFormat.DEFAULT.timeUnit(TimeUnit.SECONDS))));
        assertEquals(1, counted.get());
    }
}
