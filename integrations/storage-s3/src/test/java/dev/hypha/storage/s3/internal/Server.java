package dev.hypha.storage.s3.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.storage.s3.LocalS3;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// The one SeaweedFS of these tests.
public final class Server {
    private static LocalS3 running;
    private static S3Store direct;

    private Server() {}

    public static synchronized LocalS3 get() {
        assumeTrue(LocalS3.isInstalled(), LocalS3.MISSING);
        if (running == null) {
            try {
                Path folder = Path.of("target", "weed");
                NodeFolder.deleteTree(folder);
                running = LocalS3.start(folder);
                direct = new S3Store(S3Settings.of(running.settings()));
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        return running;
    }

    /// A client whose requests no [Proxy] sees.
    public static S3Store store() {
        get();
        return direct;
    }

    /// Its settings, with some others.
    ///
    /// @param changes names and values alternately
    public static Map<String, String> settings(String... changes) {
        Map<String, String> all = new HashMap<>(get().settings());
        for (int at = 0; at < changes.length; at += 2) {
            all.put(changes[at], changes[at + 1]);
        }
        return all;
    }

    public static ObjectPath newPrefix() {
        return new ObjectPath("hypha", UUID.randomUUID().toString());
    }

    public static void put(ObjectPath path, String text) throws IOException {
        store().save(path, text.getBytes(UTF_8));
    }

    public static String text(ObjectPath path) throws IOException {
        return UTF_8.decode(store().load(path).orElseThrow().bytes()).toString();
    }

    /// The objects that a consumer sees.
    static List<ObjectPath> results(ObjectPath prefix) throws IOException {
        return store().list(prefix).stream()
                .map(StoredObject::path)
                .filter(each -> !prefix.relativize(each).startsWith("."))
                .toList();
    }

    static List<String> lines(ObjectPath prefix) throws IOException {
        List<String> lines = new ArrayList<>();
        for (ObjectPath each : results(prefix)) {
            lines.addAll(text(each).lines().toList());
        }
        return lines;
    }

    public static List<ObjectStore.Upload> uploads(ObjectPath prefix) {
        return store()
                .client
                .listMultipartUploads(it -> it.bucket(prefix.bucket()).prefix(prefix.prefix()))
                .uploads()
                .stream()
                .map(each ->
                        new ObjectStore.Upload(new ObjectPath(prefix.bucket(), each.key()), each.uploadId(), List.of()))
                .toList();
    }
}
