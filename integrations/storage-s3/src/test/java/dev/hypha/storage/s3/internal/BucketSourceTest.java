package dev.hypha.storage.s3.internal;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.internal.Proxy.Fault;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("process")
@Timeout(300)
@Tag("trial")
class BucketSourceTest {
    private final ObjectPath top = Server.newPrefix();
    private final FileSource<String> source = TextLines.inBucket(top.toString());
    private Proxy proxy;

    @BeforeEach
    void connect() throws IOException {
        proxy = new Proxy();
    }

    @AfterEach
    void disconnect() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
    }

    private static byte[] bytes(List<String> lines, boolean isPacked) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = isPacked ? new GZIPOutputStream(bytes) : bytes) {
            out.write(String.join("\n", lines).getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static StreamJob copying(FileSource<String> from, Collection<String> to) {
        Sink<String> sink = _ -> lines -> lines.forEach(to::add);
        return StreamJob.of(new Copying()).source("in", from).sink("out", sink);
    }

    @Test
    void eachObjectIsReadOnceAlsoALateOneThatSortsFirst() throws Exception {
        Queue<String> expected = new ConcurrentLinkedQueue<>();
        Queue<String> read = new ConcurrentLinkedQueue<>();
        Parallel.forEach(
                IntStream.range(0, Integer.getInteger("hypha.objects", Trial.size(200, 10_000)))
                        .boxed()
                        .toList(),
                each -> {
                    List<String> lines = Copying.lines("object " + each, each % 3);
                    expected.addAll(lines);
                    Server.store()
                            .save(top.resolve("day " + each % 7 + "/a+b %20ü&" + each), bytes(lines, each % 2 == 0));
                });
        Server.put(top.resolve("_temporary/a"), "unfinished");
        Server.put(new ObjectPath(top.bucket(), top.key() + "-other/a"), "of another prefix");
        try (var store = new MemoryCheckpointStore()) {
            for (int workers : List.of(3, 2)) {
                try (RunningStream job = copying(source.listedEvery(ofMillis(300)), read)
                        .workers(workers)
                        .atLeastOnce(store, ofSeconds(1))
                        .start()) {
                    Await.until(() -> read.size() >= expected.size());
                    expected.addAll(Copying.put(top.resolve("0" + workers), List.of("late " + workers)));
                    Await.until(() -> read.size() >= expected.size());
                    assertEquals(0, job.progress().recoveries());
                }
            }
        }
        assertSameBag(expected, read, "");
    }

    @ParameterizedTest
    @CsvSource({"done/%s, 3", "other-%s, 500"})
    void movedObjectsAreReadOnceByAnyWorker(String target, int lines) throws Exception {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        List<String> expected = new ArrayList<>();
        Queue<String> read = new ConcurrentLinkedQueue<>();
        for (String each : names) {
            expected.addAll(Copying.put(top.resolve(each), Copying.lines(each, lines)));
        }
        Semaphore listings = new Semaphore(1);
        proxy.rule = request -> {
            listings.acquireUninterruptibly(request.contains("encoding-type") ? 1 : 0);
            return Fault.NONE;
        };
        try (RunningStream job =
                copying(source.listedEvery(ofMillis(20)), read).workers(3).start()) {
            Await.until(() -> read.size() == expected.size());
            for (String each : names) {
                Server.store().copy(top.resolve(each), top.resolve(target.formatted(each)));
            }
            Server.store().delete(names.subList(0, 3).stream().map(top::resolve).toList());
            listings.release(); // it shows the others under both keys
            Await.until(() -> proxy.count(".*encoding-type.*") == 3);
            Server.store().delete(names.stream().map(top::resolve).toList());
            expected.addAll(Copying.put(top.resolve("z"), List.of("last")));
            listings.release(1_000_000);
            Await.until(() -> read.contains("last")
                    && job.progress().explanation().toString().contains("keeps up"));
        }
        assertSameBag(expected, read, "");
    }

    @Test
    void anArchivedObjectIsBrokenAndDeniedOnesLetOthersPass() throws IOException {
        for (int each = 0; each < 17; each++) {
            Server.put(top.resolve("denied-" + each), "old");
        }
        Server.put(top.resolve("frozen"), "older");
        Server.put(top.resolve("new"), "new");
        proxy.rule = request ->
                request.contains("denied") ? Fault.DENIED : request.contains("frozen") ? Fault.ARCHIVED : Fault.NONE;
        try (var reader = new ManualReader<>(source, String.class)) {
            Await.until(() -> reader.round() || (!reader.events.isEmpty() && !reader.broken.isEmpty()));
            assertEquals(List.of("new"), reader.events);
            proxy.rule = _ -> Fault.NONE;
            assertEquals(18, reader.drain().size());
            assertEquals(1, reader.broken.size());
            assertHas(reader.broken.toString(), "frozen", "restore");
        }
    }

    @Test
    void aListingAsksOnlyForWhatCanMatchAndIsCounted() throws IOException {
        for (String each : List.of("app-11", "web-01", "web-11", "web-12/a")) {
            Server.put(top.resolve(each), each);
        }
        long before = RequestCounter.OF_PROCESS.counts().getOrDefault("ListObjectsV2", 0L);
        try (var reader =
                new ManualReader<>(source.subfolders(false).matching("web-*").startingAt("web-11"), String.class)) {
            assertEquals(List.of("web-11"), reader.drain());
        }
        assertHas(
                proxy.requests.element(),
                "delimiter=",
                "prefix=" + top.key() + "%2Fweb-",
                "start-after=",
                "encoding-type=url");
        assertTrue(RequestCounter.OF_PROCESS.counts().get("ListObjectsV2") > before);
    }

    @Test
    void threeWorkersListOnceInAPeriod() throws Exception {
        Server.put(top.resolve("a"), "line");
        Queue<String> read = new ConcurrentLinkedQueue<>();
        try (RunningStream job =
                copying(source.listedEvery(ofHours(1)), read).workers(3).start()) {
            Await.until(() -> !read.isEmpty() && job.progress().rounds() > 30);
        }
        assertEquals(1, proxy.count("GET (?!.*max-keys=1).*list-type.*"));
    }

    @ParameterizedTest
    @CsvSource({"same, false", "same, true", "longer, false", "longer, true", "other, false", "other, true"})
    void aReaderContinuesOnlyInWhatItHasBegun(String version, boolean isPacked) throws IOException {
        List<String> first = Copying.lines("first", 20_000);
        List<String> next = switch (version) {
            case "same" -> first;
            case "longer" -> Copying.lines("first", 21_000);
            default -> Copying.lines("other", 20_000);
        };
        Server.store().save(top, bytes(first, isPacked));
        try (var before = new ManualReader<>(source, String.class)) {
            Await.until(() -> before.round() || !before.events.isEmpty());
            Server.store().save(top, bytes(next, isPacked));
            try (var after = new ManualReader<>(source, String.class, before.reader.position())) {
                assertSameBag(
                        next.subList(version.equals("other") ? 0 : before.events.size(), next.size()),
                        after.drain(),
                        version);
            }
        }
    }

    @Test
    void anObjectThatIsReplacedDuringABrokenDownloadIsNotMixed() throws Exception {
        proxy.use("timeout", "1s");
        Copying.put(top.resolve("a"), Copying.lines("old", 100));
        CompletableFuture<Fault> replaced = new CompletableFuture<>();
        proxy.rule = request -> !request.matches("GET .*/a")
                ? Fault.NONE
                : proxy.count("GET .*/a") == 1 ? Fault.STALLED_BODY : replaced.join();
        try (var reader = new ManualReader<>(source, String.class)) {
            Await.until(() -> reader.round() || proxy.count("GET .*/a") > 1);
            List<String> next = Copying.put(top.resolve("a"), Copying.lines("newer", 200));
            replaced.complete(Fault.NONE);
            assertEquals(next, reader.drain());
        }
    }

    @Test
    void tablesAreReadAsFilesAreAndBrokenLinesAreNamed() throws IOException {
        Server.store()
                .save(
                        top.resolve("a.csv"),
                        "Views\r\nUser;Page;At\r\n1;\"/a\r\nb\";1970-01-01T00:00:01Z\r\nx;/;y\r\n"
                                .getBytes(StandardCharsets.UTF_16));
        Server.store().save(top.resolve("cut.csv.gz"), Arrays.copyOf(bytes(Copying.lines("a", 100), true), 30));
        try (var reader = new ManualReader<>(Csv.inBucket(top.toString()), View.class)) {
            assertEquals(List.of(View.of("/a\r\nb", 1, 1)), reader.drain());
            assertEquals(2, reader.broken.size());
            assertHas(reader.broken.toString(), "line 5 of " + top + "/a.csv", "cannot be unpacked completely");
        }
    }

    @Test
    void aPositionOfFormat1IsContinued() throws IOException {
        Server.put(new ObjectPath("hypha", "fixture/a.txt"), "one\ntwo\n");
        try (var reader = new ManualReader<>(
                TextLines.inBucket("s3://hypha/fixture"),
                String.class,
                HexFormat.of().parseHex("015c85963fbc8fc841cb2f7550224ec00f08000000000000"))) {
            assertEquals(List.of("two"), reader.drain());
        }
    }
}
