package dev.hypha.storage.s3;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.storage.s3.internal.S3Settings;
import dev.hypha.storage.s3.internal.S3Store;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A SeaweedFS on loopback with dummy keys, for tests and samples. It needs `weed` on the PATH, and ends with this JVM.
public final class LocalS3 implements AutoCloseable {
    /// Says how to get the server.
    public static final String MISSING =
            "there is no 'weed' on the PATH; install SeaweedFS, for example by 'micromamba install -c conda-forge seaweedfs'";

    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final String BUCKET = "hypha";

    private final Path folder;
    private final List<String> command = new ArrayList<>(List.of(
            "weed",
            "server",
            "-s3",
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-master.telemetry=false",
            "-s3.port.iceberg=0",
            "-master.volumeSizeLimitMB=1024",
            "-volume.max=100",
            "-s3.config=identities.json",
            "-dir=."));
    private final Map<String, String> settings;
    private final S3Store store;
    private volatile @Nullable Process process;

    private LocalS3(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder).toAbsolutePath();
        Files.writeString(folder.resolve("identities.json"), """
                {"identities": [{"name": "local", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "dummy-id", "secretKey": "dummy-secret"}]}]}
                """);
        Path keys = Files.writeString(
                this.folder.resolve("keys"), "aws_access_key_id = dummy-id\naws_secret_access_key = dummy-secret\n");
        // Below the ports that systems give to connections, so that they are still free at a restart.
        Iterator<Integer> ports = ThreadLocalRandom.current()
                .ints(10_000, 15_000)
                .distinct()
                .filter(LocalS3::isFree)
                .limit(8)
                .boxed()
                .toList()
                .iterator();
        int port = ports.next();
        command.add("-s3.port=" + port);
        for (String each : List.of(
                "s3.port.grpc",
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc")) {
            command.add("-" + each + "=" + ports.next());
        }
        for (String each : List.of("s3", "filer")) {
            command.add("-" + each + ".localSocket=" + each + ".sock");
        }
        settings = Map.of("endpoint", "http://127.0.0.1:" + port, "region", "us-east-1", "keys-file", keys.toString());
        store = new S3Store(S3Settings.of(settings));
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether `weed` is on the PATH.
    public static boolean isInstalled() {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
                .anyMatch(each -> new File(each, "weed").canExecute() || new File(each, "weed.exe").canExecute());
    }

    /// Starts a server with the bucket `hypha`, and waits until it stores objects.
    ///
    /// @param folder for its data and its log
    public static LocalS3 start(Path folder) throws IOException, InterruptedException {
        if (!isInstalled()) {
            throw new IOException(MISSING);
        }
        LocalS3 server = new LocalS3(folder);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        server.restart();
        return server;
    }

    /// Kills the server if it runs, and starts it with the same data and address.
    public void restart() throws IOException, InterruptedException {
        close();
        Path log = folder.resolve("weed.log");
        ProcessBuilder builder = new ProcessBuilder(command);
        // A new master pauses for 15 s before each volume but the first.
        builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
        Process started = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process = started;
        ObjectPath probe = new ObjectPath(BUCKET, ".hypha/started-" + started.pid());
        for (long begun = System.nanoTime(); ; Thread.sleep(100)) {
            try {
                store.createBucket(BUCKET);
                store.checkWriting(probe); // a single write can succeed before it is ready for more
                return;
            } catch (ObjectStoreException e) {
                if (!started.isAlive() || System.nanoTime() - begun > START_MAX.toNanos()) {
                    close();
                    throw new IOException("weed has not started; see " + log, e);
                }
            }
        }
    }

    /// The values for [S3Storage#configure], or for the section `s3`.
    public Map<String, String> settings() {
        return settings;
    }

    /// The id of its process.
    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /// Kills the server. Its data stays.
    @Override
    public void close() {
        Optional.ofNullable(process)
                .ifPresent(running -> running.destroyForcibly().onExit().join());
    }
}
