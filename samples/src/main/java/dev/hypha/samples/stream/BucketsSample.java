package dev.hypha.samples.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.workers.Folders;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.samples.workers.WorkerMain;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.storage.s3.LocalS3;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.SubmittedStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Three workers without a shared folder count views from bucket to bucket. Half way, all are killed and replaced by
/// empty ones, which find the job in the bucket. Look at [#job], and at the nodes' settings in [#call].
@Command(
        name = "hypha sample buckets",
        description = "Streams from bucket to bucket, and replaces all workers half way.")
public final class BucketsSample implements Callable<Integer> {

    private static final int PORTION = 50_000;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "A server of buckets; without it, weed is started from the PATH.")
    private String endpoint = "";

    @Option(
            names = "--bucket",
            paramLabel = "NAME",
            description = "A bucket that exists there; hypha by default. The sample deletes its objects.")
    private String bucket = "hypha";

    @Option(names = "--region", paramLabel = "NAME", description = "Its region; us-east-1 by default.")
    private String region = "us-east-1";

    @Option(names = "--keys-file", paramLabel = "FILE", description = "Its keys; dummy-id and dummy-secret by default.")
    private @Nullable Path keysFile;

    @Option(
            names = "--trust-file",
            paramLabel = "FILE",
            description = "The root of its certificate, unless the JDK knows that.")
    private @Nullable Path trustFile;

    private BucketsSample() {}

    /// Runs the sample, and exits with 1 unless each result is there once.
    public static void main(String[] arguments) {
        QuietLog.errors();
        CommandLine command = new CommandLine(new BucketsSample());
        command.getCommandSpec()
                .addOption(CommandLine.Model.OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Shows this.")
                        .build());
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (endpoint.isEmpty() && !LocalS3.isInstalled()) {
            System.err.println("Name a server with --endpoint: " + LocalS3.MISSING + ".");
            return 1;
        }
        Path folder = Files.createTempDirectory("hypha-buckets");
        try (LocalS3 server = endpoint.isEmpty() ? LocalS3.start(folder.resolve("server")) : null) {
            endpoint = server == null
                    ? endpoint
                    : Objects.requireNonNull(server.settings().get("endpoint"));
            Path keys = keysFile != null
                    ? keysFile.toAbsolutePath()
                    : Files.writeString(
                            folder.resolve("keys"), "aws_access_key_id=dummy-id\naws_secret_access_key=dummy-secret\n");
            Map<String, String> settings =
                    new TreeMap<>(Map.of("endpoint", endpoint, "region", region, "keys-file", keys.toString()));
            if (trustFile != null) {
                settings.put("trust-file", trustFile.toAbsolutePath().toString());
            }
            S3Storage.configure(settings);
            ObjectPath top = new ObjectPath(bucket, "sample-" + UUID.randomUUID());
            ObjectStore store = ObjectStore.get();
            store.checkWriting(top);
            System.out.println("Everything is in " + top + " at " + endpoint);
            StringBuilder config = new StringBuilder("jobs: {store: s3, path: '" + top + "/checkpoints'}\ns3:\n");
            settings.forEach((key, value) -> config.append("  %s: '%s'%n".formatted(key, value.replace("'", "''"))));
            Files.writeString(folder.resolve("node.yaml"), config);
            try {
                return count(store, top, folder).print() ? 0 : 1;
            } finally {
                store.delete(store.list(top).stream().map(StoredObject::path).toList());
            }
        } catch (ObjectStoreException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return 1;
        } finally {
            Folders.delete(folder);
        }
    }

    private static StreamSpec job(ObjectPath top) {
        return StreamSpec.parse("""
                name: views
                program: {name: views-by-page, disorder: 5s, silence: 2s}
                delivery: exactly-once
                sources:
                  views: {type: json-lines, path: '%1$s/views', list-every: 500ms}
                sinks:
                  counts: {type: files, path: '%1$s/counts'}
                execution: {workers: 3}
                checkpoint: {every: 1s, store: s3, path: '%1$s/checkpoints'}
                """.formatted(top));
    }

    private static Comparison count(ObjectStore store, ObjectPath top, Path folder)
            throws IOException, InterruptedException {
        ViewFiles views = new ViewFiles(folder.resolve("views"), 1);
        for (boolean isFirstHalf : List.of(true, false)) {
            views.append(PORTION);
            views.moveTo(store, top.resolve("views"));
            System.out.println("Starting three empty worker processes ...");
            try (Workers workers = start(folder.resolve("node.yaml"));
                    ClusterRuntime client = ClusterRuntime.builder()
                            .cluster("buckets")
                            .client()
                            .peers(workers.endpoints())
                            .connectTimeout(Duration.ofMinutes(1))
                            .start()) {
                SubmittedStream job = isFirstHalf
                        ? StreamCluster.submit(client, job(top))
                        : StreamCluster.find(client, "views").orElseThrow();
                System.out.println(CountingCluster.await(
                                job,
                                it -> it.progress().events() == views.written()
                                        && it.progress().published() > 0)
                        .line());
                if (isFirstHalf) {
                    System.out.println("  kill -9 all three");
                } else {
                    views.closeWindows();
                    views.moveTo(store, top.resolve("views"));
                    CountingCluster.finish(job, views);
                    System.out.println(job.status().line());
                }
                workers.processes().forEach(WorkerProcess::kill);
                client.kill();
            }
        }
        List<String> lines = new ArrayList<>();
        for (StoredObject each : store.list(top.resolve("counts"))) {
            if (each.path().key().endsWith(".jsonl")) {
                UTF_8.decode(store.load(each.path()).orElseThrow().bytes())
                        .toString()
                        .lines()
                        .forEach(lines::add);
            }
        }
        return Comparison.of(views.expected(), lines);
    }

    private static Workers start(Path config) throws IOException, InterruptedException {
        Workers workers = Workers.of(WorkerMain.class, "buckets");
        String first = workers.add("--config", config.toString()).endpoint();
        for (int each = 1; each < 3; each++) {
            workers.add("--config", config.toString(), "--peer", first);
        }
        return workers;
    }
}
