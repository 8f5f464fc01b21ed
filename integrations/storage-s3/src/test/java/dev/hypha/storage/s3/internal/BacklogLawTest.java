package dev.hypha.storage.s3.internal;

import static dev.hypha.stream.Bags.assertSameBag;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.Count;
import dev.hypha.stream.EventStream;
import dev.hypha.stream.Input;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No event of a backlog is late, however its rows are ordered, and whether or not its objects are scanned. With the
/// low thresholds, any state threatens the heap. Each line is a number of seconds.
@Tag("process")
@Tag("trial")
@Timeout(300)
class BacklogLawTest {
    private static final boolean IS_HEAP_SHORT = Thresholds.of(0, 1) == 1;
    private static final int HOUR = 3600;

    private static final int OBJECTS = 80;

    private enum Order {
        UNSORTED,
        NEWEST_FIRST,
        SHUFFLED_HOURS,
        /// Sorted, but for some rows that are many hours behind.
        STRAGGLERS,
        SORTED
    }

    private final ObjectPath top = Server.newPrefix();
    private final FileSource<String> source = TextLines.inBucket(top.toString()).once();

    @BeforeEach
    void connect() {
        S3Storage.configure(Server.settings());
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("hypha.streams", Trial.size(Order.values().length, 300)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allEventsOfABacklogCount(long seed) throws Exception {
        Random random = new Random(seed);
        Order order = Order.values()[(int) (seed % Order.values().length)];
        List<List<Long>> objects = new ArrayList<>();
        IntStream.range(0, OBJECTS).forEach(hour -> objects.add(rows(random, order, hour)));
        Collections.shuffle(objects, random);
        upload(OBJECTS, objects::get);
        List<Long> events = objects.stream().flatMap(List::stream).toList();
        Set<Long> losses = ConcurrentHashMap.newKeySet();
        random.ints(random.nextInt(3), 0, events.size()).forEach(at -> losses.add(events.get(at)));
        MemorySink results = new MemorySink();
        try (var store = new MemoryCheckpointStore();
                RunningStream job = counting(
                                order == Order.SORTED ? source.sorted(true) : source,
                                in -> in.filter(line -> {
                                    if (losses.remove(Long.valueOf(line))) {
                                        throw new UncheckedIOException(new IOException("lost"));
                                    }
                                    return true;
                                }))
                        .sink("out", results)
                        .workers(random.nextInt(1, 7))
                        .exactlyOnce(store, ofMillis(20))
                        .start()) {
            assertEquals(0, job.join().late(), order.name());
        }
        assertSameBag(counts(events), results.received(), order.name());
    }

    private static List<Long> rows(Random random, Order order, int hour) {
        int count = random.nextInt(1, random.nextInt(10) == 0 ? 3000 : 100);
        List<Long> rows = new ArrayList<>(hour(hour, count));
        switch (order) {
            case UNSORTED -> rows.replaceAll(_ -> random.nextLong((long) OBJECTS * HOUR));
            case NEWEST_FIRST -> Collections.reverse(rows);
            case SHUFFLED_HOURS -> Collections.shuffle(rows, random);
            case STRAGGLERS -> rows.add(random.nextLong(hour * (long) HOUR + 1));
            case SORTED -> {}
        }
        return rows;
    }

    @Test
    void theRestOfABacklogIsStillOneAfterARestart() throws Exception {
        upload(20, each -> each < 19 ? hour(each + 1, 10) : backAtTheEnd());
        AtomicLong events = new AtomicLong();
        Sink<Count<String, Window>> adding = _ -> counts -> counts.forEach(each -> events.addAndGet(each.count()));
        try (var store = new MemoryCheckpointStore();
                Proxy proxy = new Proxy()) {
            StreamJob job = counting(source.sorted(false), in -> in)
                    .sink("out", adding)
                    .workers(1)
                    .atLeastOnce(store, ofMillis(20));
            proxy.rule = request -> request.endsWith("/k019") ? Proxy.Fault.DENIED : Proxy.Fault.NONE;
            try (RunningStream first = job.start()) {
                Await.until(() -> first.progress().events() == 190);
                first.pause();
            }
            proxy.rule = _ -> Proxy.Fault.NONE;
            try (RunningStream second = job.start()) {
                assertEquals(0, second.join().late());
            }
        }
        assertEquals(190 + backAtTheEnd().size(), events.get());
    }

    /// The earliest event comes after more rows than one round reads.
    private static List<Long> backAtTheEnd() {
        List<Long> rows = new ArrayList<>(hour(30, 300_000));
        rows.add(0L);
        return rows;
    }

    @Test
    void aBacklogIsOneAlsoIfEachWorkerHasFewOfItsObjects() throws Exception {
        upload(20, each -> each < 19 ? hour(each + 1, 10) : backAtTheEnd());
        assertEquals(0, end(source, in -> in, 4).late());
    }

    @Test
    void aSingleObjectIsABacklogIfItIsDeclaredAsUnsorted() throws Exception {
        upload(1, _ -> backAtTheEnd());
        assertEquals(0, end(source.sorted(false), in -> in, 1).late());
    }

    @Test
    void aStepThatRemembersLosesNoEventToAScan() throws Exception {
        upload(OBJECTS, hour -> hour(hour, 600));
        for (FileSource<String> lines : List.of(source, source.sorted(true))) {
            Set<String> seen = ConcurrentHashMap.newKeySet();
            StreamProgress end = end(lines, in -> in.filter(seen::add), 1);
            assertEquals(List.of(0L, OBJECTS * 60L), List.of(end.late(), end.published()));
        }
    }

    private static StreamProgress end(
            FileSource<String> lines, Function<Input<String>, EventStream<String>> steps, int workers)
            throws Exception {
        try (RunningStream job = counting(lines, steps)
                .sink("out", new MemorySink())
                .workers(workers)
                .start()) {
            return job.join();
        }
    }

    @Test
    void windowsCloseEarlyIfTheHeapIsShortAndOtherwiseNothingIsReadTwice() throws Exception {
        upload(OBJECTS, hour -> hour(hour, 600));
        // The one key is on one worker, which must tell the other. The filter makes scans more than a small cost.
        assertEquals(IS_HEAP_SHORT ? 2 : 1, requestsForTheLast(OBJECTS, source, in -> in.filter(_ -> true), 2));
        assertEquals(1, requestsForTheLast(OBJECTS, source.sorted(false), in -> in, 2));
    }

    @Test
    void windowsCloseFromTheStartIfObjectsAreDeclaredAsSorted() throws Exception {
        upload(40, hour -> hour(hour, 600));
        assertEquals(2, requestsForTheLast(40, source.sorted(true), in -> in, 1));
    }

    @Test
    void windowsCloseEarlyIfThatCostsLittle() throws Exception {
        upload(120, hour -> hour(hour, 1500));
        assertEquals(2, requestsForTheLast(120, source, in -> in, 1));
    }

    /// Runs a job, in which a second request for the last object is only answered after the first result.
    private long requestsForTheLast(
            int objects, FileSource<String> lines, UnaryOperator<EventStream<String>> steps, int workers)
            throws Exception {
        String last = ".*/" + key(objects - 1);
        CompletableFuture<Proxy.Fault> closed = new CompletableFuture<>();
        Sink<Object> sink = _ -> _ -> closed.complete(Proxy.Fault.NONE);
        try (Proxy proxy = new Proxy()) {
            proxy.rule = request -> request.matches(last) && proxy.count(last) > 1 ? closed.join() : Proxy.Fault.NONE;
            try (RunningStream job = counting(lines, steps::apply)
                    .sink("out", sink)
                    .workers(workers)
                    .start()) {
                assertEquals(0, job.join().late());
            }
            return proxy.count(last);
        }
    }

    private static List<Long> hour(int hour, int rows) {
        return LongStream.range(0, rows)
                .mapToObj(row -> (long) HOUR * hour + HOUR * row / rows)
                .toList();
    }

    private static String key(int object) {
        return "k%03d".formatted(object);
    }

    private void upload(int objects, IntFunction<List<Long>> rows) throws Exception {
        Parallel.forEach(
                IntStream.range(0, objects).boxed().toList(),
                each -> Copying.put(
                        top.resolve(key(each)),
                        rows.apply(each).stream().map(String::valueOf).toList()));
    }

    private static StreamJob counting(FileSource<String> lines, Function<Input<String>, EventStream<String>> steps) {
        return StreamJob.of((in, out) -> steps.apply(in.events("in", String.class, lines))
                .timedByMillis(line -> 1000 * Long.parseLong(line), ofSeconds(5))
                .keyBy(String.class, _ -> "all")
                .window(Windows.tumbling(ofMinutes(1)))
                .count("lines")
                .to(out.sink("out")));
    }

    private static List<Object> counts(List<Long> seconds) {
        return seconds.stream()
                .collect(Collectors.groupingBy(second -> second / 60 * 60_000, Collectors.counting()))
                .entrySet()
                .stream()
                .<Object>map(
                        each -> new Count<>("all", Window.of(each.getKey(), each.getKey() + 60_000), each.getValue()))
                .toList();
    }
}
