package dev.hypha.storage.s3.internal;

import static dev.hypha.stream.Bags.assertSameBag;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.Count;
import dev.hypha.stream.EventStream;
import dev.hypha.stream.Input;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.generators.RandomViews;
import dev.hypha.testkit.internal.generators.RandomViews.Format;
import dev.hypha.testkit.internal.generators.RandomViews.View;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The results of a stream depend on its events, and not on how or where they are stored.
@Tag("process")
@Tag("trial")
@Timeout(300)
class StreamLawTest {
    @TempDir
    Path folder;

    /// @param file a format for the path of a file, from its producer and its hour
    /// @param stray a file that the choice leaves out
    private record Layout(String file, String stray, UnaryOperator<FileSource<View>> choice) {}

    private static final List<Layout> LAYOUTS = List.of(
            new Layout("p%d-%d.log", "p.log._COPYING_", source -> source),
            new Layout("hour=%2$d/p+%1$d ü.log", "_temporary/p.log", source -> source),
            new Layout("p%d/%d.log", "p0/a.log.tmp", source -> source.subfolders(true)),
            new Layout(
                    "p%d-%d.log",
                    "done/p.log", source -> source.subfolders(false).matching("p*.log")),
            new Layout("p=%d/%d.log", "p=0/old/1.log", source -> source.matching("p=*/*.log")),
            new Layout("p%d-%d.log", "a/b.txt", source -> source.matching("**/*.log")),
            new Layout("y=2026/m=3/%d-%d.log", "y=2026/m=2/a.log", source -> source.startingAt("y=2026/m=3")));

    @BeforeEach
    void connect() {
        S3Storage.configure(Server.settings());
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("hypha.streams", Trial.size(LAYOUTS.size(), 300)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFolderAndABucketGiveTheResultsOfTheirEvents(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Layout layout = LAYOUTS.get((int) (seed % LAYOUTS.size()));
        boolean isCsv = random.nextInt(3) == 0;
        ObjectPath top = Server.newPrefix();
        List<View> events = new ArrayList<>();
        Map<String, byte[]> files = new HashMap<>(Map.of(layout.stray, "stray\n".getBytes(UTF_8)));
        long broken = 0;
        for (int producer = random.nextInt(3); producer >= 0; producer--) {
            for (int hour = random.nextInt(20); hour >= 0; hour--) {
                List<View> views = RandomViews.hour(
                        random, hour, events.size(), random.nextInt(1, random.nextInt(8) == 0 ? 3000 : 80));
                boolean isBroken = random.nextInt(6) == 0;
                events.addAll(views);
                broken += isBroken ? 1 : 0;
                files.put(
                        layout.file.formatted(producer, hour),
                        RandomViews.file(random, views, isCsv ? Format.CSV : Format.JSON, isBroken));
            }
        }
        Parallel.forEach(files.entrySet(), each -> {
            Server.store().save(top.resolve(each.getKey()), each.getValue());
            Files.createDirectories(folder.resolve(each.getKey()).getParent());
            Files.write(folder.resolve(each.getKey()), each.getValue());
        });
        List<FileSource<View>> sources = isCsv
                ? List.of(Csv.in(folder), Csv.inBucket(top.toString()))
                : List.of(JsonLines.in(folder), JsonLines.inBucket(top.toString()));
        for (FileSource<View> source : sources) {
            MemorySink results = new MemorySink();
            Set<Long> losses = ConcurrentHashMap.newKeySet();
            random.longs(random.nextInt(3), 0, events.size()).forEach(losses::add);
            try (var store = new MemoryCheckpointStore();
                    RunningStream job = counting(
                                    layout.choice.apply(source).once(),
                                    in -> in.filter(view -> {
                                        if (losses.remove(view.user())) {
                                            throw new UncheckedIOException(new IOException("lost"));
                                        }
                                        return true;
                                    }))
                            .sink("out", results)
                            .workers(random.nextInt(1, 4))
                            .exactlyOnce(store, ofMillis(20))
                            .start()) {
                StreamProgress end = job.join();
                assertEquals(List.of(0L, broken), List.of(end.late(), end.broken()), source.kind());
            }
            assertSameBag(counts(events), results.received(), source.kind());
        }
    }

    @Test
    @Tag("long")
    void uploadsThatAreFurtherApartThanTheDefaultSilenceAreNotLate() throws Exception {
        ObjectPath top = Server.newPrefix();
        Instant now = Instant.now();
        FileSource<View> source = JsonLines.<View>inBucket(top.toString()).listedEvery(ofMillis(200));
        put(top.resolve("behind-1"), now.minus(ofHours(1)));
        put(top.resolve("current-1"), now);
        try (RunningStream both =
                counting(source, in -> in.leftOutAfter(ofHours(2))).start()) {
            Await.until(() -> both.progress().events() == 2);
            try (RunningStream one =
                    counting(source.matching("current-*"), in -> in).start()) {
                Await.value(() -> one.progress().explanation().toString(), text -> text.contains("the next upload"));
                assertTrue(one.progress().eventTime().orElseThrow().isBefore(now));
                assertTrue(both.progress().eventTime().orElseThrow().isBefore(now.minus(ofHours(1))));
            }
        }
    }

    private static void put(ObjectPath path, Instant at) throws IOException {
        Server.store()
                .save(
                        path,
                        RandomViews.file(new SplittableRandom(1), List.of(new View("/", 1, at)), Format.JSON, false));
    }

    private static StreamJob counting(FileSource<View> source, Function<Input<View>, EventStream<View>> rules) {
        return StreamJob.of((in, out) -> rules.apply(
                                in.events("in", View.class, source).brokenTo(out.sink("broken")))
                        .filter(view -> !view.page().isEmpty())
                        .timedBy(View::at, ofSeconds(5))
                        .keyBy(String.class, View::page)
                        .window(Windows.tumbling(ofHours(1)))
                        .count("views")
                        .to(out.sink("out")))
                .sink("broken", new MemorySink())
                .sink("out", new MemorySink());
    }

    private static List<Object> counts(List<View> events) {
        return events.stream()
                .filter(view -> !view.page().isEmpty())
                .collect(Collectors.groupingBy(
                        view -> Map.entry(
                                view.page(),
                                view.at().truncatedTo(ChronoUnit.HOURS).toEpochMilli()),
                        Collectors.counting()))
                .entrySet()
                .stream()
                .<Object>map(each -> new Count<>(
                        each.getKey().getKey(),
                        Window.of(each.getKey().getValue(), each.getKey().getValue() + 3_600_000),
                        each.getValue()))
                .toList();
    }
}
