package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Pipelines on two worker processes, with more data than their heaps hold.
@Tag("trial")
class LargePipelinesTest extends RunFixture {
    private static final int WORKER_MEGABYTES = Trial.size(64, 256);

    /// Each line has 100 bytes.
    private static final int LINES_PER_MEGABYTE = 10_000;

    private ChildJvm job;

    @Test
    void linesAreDeduplicatedAlthoughAWriterAReaderAndThenBothWorkersAreKilled() throws Exception {
        int writers = Trial.size(8, 100);
        int readers = Trial.size(8, 500);
        int lines = Trial.size(1, 50) * LINES_PER_MEGABYTE;
        int distinct = writers * lines / 4 * 3;
        start(64);

        String writer = hold("writer-" + writers / 2);
        String write = begin("write", writers, lines, distinct, readers);
        processHeldAt(writer).destroyForcibly();
        answerTo(write);
        awaitLines("the worker is back", 1);

        String reader = hold("reader-" + readers / 4);
        String deduplicate = begin("deduplicate");
        ProcessHandle reading = processHeldAt(reader);
        String repeatedReader = hold("end-of-" + reader);
        reading.destroyForcibly();
        processHeldAt(repeatedReader);
        awaitLines("the worker is back", 2);
        List<ProcessHandle> workers = job.process().children().toList();
        assertEquals(2, workers.size(), workers::toString);
        workers.forEach(ProcessHandle::destroyForcibly);

        assertEquals(totals(writers * lines, distinct), answerTo(deduplicate));
        String output = finish(job);
        assertEquals(4, linesWith("the worker is lost"), output);
        job.awaitGroup("HYP-PIPE-001 a result of LargeSteps\\.write \\[input \\d+.*] was lost with (worker-\\d)");
        String summary = job.awaitGroup("hypha: [\\d,]+ calls in [^:]+: (.*)");
        assertTrue(summary.matches("[\\d,]+ succeeded; [\\d,]+ attempts repeated"), output);
        assertFalse(output.contains("failed: "), output);
    }

    @Test
    void keysWithAnEnumAndAnArrayMeetInOneBucket() throws Exception {
        start(64);

        assertEquals("16 buckets are used, 3000 keys have met, 0 are alone", answerTo(begin("keys", 1_000)));
        finishWithoutLoss();
    }

    @Test
    void manyWritersAndReadersNeedLittleHeapOfTheCallerAndOneFileForEachWriter() throws Exception {
        int calls = Trial.size(100, 1_000);
        int lines = 2 * calls;
        start(64);

        answerTo(begin("write", calls, lines, calls * lines / 2, calls));
        assertEquals(calls, filesOfValues());
        assertEquals(totals(calls * lines, calls * lines / 2), answerTo(begin("deduplicate")));
        assertEquals(calls, filesOfValues());
        finishWithoutLoss();
    }

    @Test
    void keptValuesOfThreeTimesTheWorkersHeapsGiveTheRightSum() throws Exception {
        int partMegabytes = Trial.size(1, 4);
        int parts = 3 * 2 * WORKER_MEGABYTES / partMegabytes;
        int longs = (partMegabytes << 20) / Long.BYTES;
        start(64);

        answerTo(begin("keep", parts, longs));

        assertEquals(String.valueOf(sumBelow((long) parts * longs)), answerTo(begin("sum")));
        finishWithoutLoss();
    }

    @Test
    void millionsOfInputsAreReducedInChunksByASmallCaller() throws Exception {
        int inputs = Trial.size(2_000_000, 10_000_000);
        start(Trial.size(48, 128));

        assertEquals(String.valueOf(2 * sumBelow(inputs)), answerTo(begin("twice", inputs)));
        finishWithoutLoss();
    }

    @Test
    void largeResultsDoNotPileUpBeforeASlowHandler() throws Exception {
        start(128);

        assertEquals("400000000", answerTo(begin("large", 200, 2_000_000)));
        finishWithoutLoss();
    }

    @Test
    void aBucketThatIsOnlyStreamedMayBeLargerThanTheHeap() throws Exception {
        int writers = Trial.size(2, 8);
        int lines = WORKER_MEGABYTES * LINES_PER_MEGABYTE;
        start(64);

        answerTo(begin("write", writers, lines, writers * lines, 1));

        assertEquals(totals(writers * lines, writers * lines), answerTo(begin("stream")));
        finishWithoutLoss();
    }

    private void start(int callerMegabytes) throws IOException {
        heap = "-Xmx" + callerMegabytes + "m";
        job = run(
                "-J-Xmx" + WORKER_MEGABYTES + "m",
                "-J-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("tmp")),
                "-Dholds=" + Files.createDirectory(folder.resolve("holds")),
                program("LargeSteps.java"));
        closeAtEnd(() -> System.out.println(job.output()));
    }

    /// Returns the line that it has sent.
    private String begin(String step, int... numbers) throws IOException {
        StringBuilder line = new StringBuilder(step);
        for (int each : numbers) {
            line.append(' ').append(each);
        }
        tell(job, line.toString());
        return line.toString();
    }

    private String answerTo(String line) {
        awaitLines(line + " -> ", 1);
        return job.awaitGroup(line + " -> (.*)");
    }

    /// Lets the next call that reaches a place wait there for ever, and returns the place.
    private String hold(String place) throws IOException {
        Files.createFile(folder.resolve("holds").resolve(place));
        return place;
    }

    private ProcessHandle processHeldAt(String place) {
        String words = " " + place + " is held in process ";
        awaitLines(words, 1);
        return ProcessHandle.of(Long.parseLong(job.awaitGroup(words + "(\\d+)")))
                .orElseThrow();
    }

    /// A step of the full form takes longer than one wait allows, so each line of a worker begins a new one.
    private void awaitLines(String text, int count) {
        BooleanSupplier areThere = () -> linesWith(text) >= count;
        while (!areThere.getAsBoolean()) {
            job.assertRuns();
            long seen = linesWith("[worker-");
            Await.until(
                    () -> "\"" + text + "\" in:\n" + job.output(),
                    () -> areThere.getAsBoolean()
                            || linesWith("[worker-") > seen
                            || !job.process().isAlive());
        }
    }

    private long linesWith(String text) {
        return HostsFixture.linesWith(job, text);
    }

    /// A pipeline would recover from a worker whose heap was full, and so hide that.
    private void finishWithoutLoss() throws Exception {
        String output = finish(job);
        assertHas(output, " succeeded");
        assertFalse(output.matches("(?s).*(is lost|repeated|OutOfMemoryError).*"), output);
    }

    /// Counts those of both workers.
    private long filesOfValues() throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("tmp"))) {
            return all.filter(each -> each.toString().matches(".*/hypha-blobs-[^/]*/.*"))
                    .filter(each -> each.toFile().length() > 0)
                    .count();
        }
    }

    private static String totals(int lines, int distinct) {
        return "Totals[lines=" + lines + ", distinct=" + distinct + ", sum=" + sumBelow(distinct) + "]";
    }

    private static long sumBelow(long count) {
        return count * (count - 1) / 2;
    }
}
