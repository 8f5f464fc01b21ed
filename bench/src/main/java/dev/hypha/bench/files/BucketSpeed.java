package dev.hypha.bench.files;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.storage.s3.LocalS3;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Compares a stream from a bucket of a local SeaweedFS with a bare download and the same job over the downloaded
/// files. All runs have a heap that is smaller than any of the objects. The medians of three turns count.
public final class BucketSpeed {
    private static final int EVENTS = Size.of(Integer.getInteger("hypha.bench.events", 6_000_000), 20_000);
    private static final int TURNS = Size.of(3, 1);

    private BucketSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws Exception {
        try (TempFolder folder = TempFolder.create();
                LocalS3 server = LocalS3.start(folder.path().resolve("server"))) {
            Map<Query, Long> expected = AccessLogs.write(folder.path(), EVENTS);
            S3Storage.configure(server.settings());
            Figures.header(
                    "query",
                    "largest object, MB",
                    "download, s",
                    "job over files, s",
                    "from the bucket / both",
                    "heap, MB");
            for (Query query : List.of(Query.COUNT_JSON, Query.COUNT_ONE_FILE)) {
                upload(folder.path().resolve(query.folder), prefixOf(query));
                try (BenchJvm jvm = BenchJvm.start(
                        List.of("-Xmx160m"),
                        Run.class,
                        query,
                        expected.getOrDefault(query, 0L),
                        server.settings().getOrDefault("endpoint", ""),
                        server.settings().getOrDefault("keys-file", ""))) {
                    Figures.row(Stream.<Object>concat(
                                    Stream.of(query.title), jvm.read().stream().map(Double::valueOf))
                            .toArray());
                }
            }
        }
    }

    private static ObjectPath prefixOf(Query query) {
        return new ObjectPath("hypha", query.folder);
    }

    private static void upload(Path folder, ObjectPath prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path each : files.toList()) {
                try (ObjectWriter out =
                        new ObjectWriter(ObjectStore.get(), prefix.resolve(String.valueOf(each.getFileName())))) {
                    Files.copy(each, out);
                    out.publish();
                }
            }
        }
    }

    /// The JVM of one query.
    static final class Run {
        private Run() {}

        static void main(String[] arguments) {
            S3Storage.configure(Map.of("endpoint", arguments[2], "keys-file", arguments[3]));
            BenchJvm.runAndEnd(() -> measure(Query.valueOf(arguments[0]), Long.parseLong(arguments[1])));
        }

        private static void measure(Query query, long results) throws Exception {
            List<StoredObject> objects = ObjectStore.get().list(prefixOf(query));
            List<Double> downloads = new ArrayList<>();
            List<Double> local = new ArrayList<>();
            List<Double> direct = new ArrayList<>();
            for (int turn = 0; turn < TURNS; turn++) {
                try (TempFolder copies = TempFolder.create()) {
                    downloads.add(Figures.seconds(
                            () -> objects.parallelStream().forEach(each -> download(each, copies.path()))));
                    local.add(count(query, JsonLines.in(copies.path()), results));
                }
                direct.add(count(query, JsonLines.inBucket(prefixOf(query).toString()), results));
            }
            BenchJvm.answer(
                    (double) objects.stream()
                                    .mapToLong(StoredObject::size)
                                    .max()
                                    .orElseThrow()
                            / 1e6,
                    Figures.median(downloads),
                    Figures.median(local),
                    Figures.median(direct) / (Figures.median(downloads) + Figures.median(local)),
                    (double) Runtime.getRuntime().maxMemory() / 1e6);
        }

        private static void download(StoredObject object, Path folder) {
            byte[] bytes = new byte[1 << 18];
            try (InputStream in = ObjectStore.get().open(object, 0);
                    OutputStream out = Files.newOutputStream(folder.resolve(object.etag()))) {
                for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                    out.write(bytes, 0, count);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static double count(Query query, FileSource<View> source, long results) throws Exception {
            try (TempFolder output = TempFolder.create()) {
                double seconds = Figures.seconds(() -> {
                    try (var job = StreamJob.of(HyphaEngine.program(query, source, output.path()))
                            .workers(2)
                            .start()) {
                        var _ = job.join();
                    }
                });
                Figures.check(
                        "the number of results",
                        results,
                        ResultFiles.below(output.path()).lines());
                return seconds;
            }
        }
    }
}
