package dev.hypha.samples.workers;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.units.DeployKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Three worker processes that trust a key, and a client of them.
public record DeployableWorkers(Workers workers, ClusterRuntime client) implements AutoCloseable {
    /// Starts them. The first one keeps the registers in its memory.
    public static DeployableWorkers start(String cluster, DeployKey key) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hypha-" + cluster);
        Workers workers = Workers.of(WorkerMain.class, cluster);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            workers.processes().forEach(WorkerProcess::kill);
            Folders.delete(folder);
        }));
        for (int i = 1; i <= 3; i++) {
            List<String> settings = List.of(
                    "coordination.algorithm=single",
                    "coordination.members=worker-1",
                    "units.trusted-keys=" + key.publicKey(),
                    "units.folder=" + folder.resolve("units-" + i));
            workers.add("--config=" + Files.write(folder.resolve(i + ".properties"), settings));
        }
        ClusterRuntime client = ClusterRuntime.builder()
                .cluster(cluster)
                .client()
                .peers(workers.endpoints())
                .connectTimeout(Duration.ofMinutes(1))
                .start();
        workers.awaitKnownTo(client);
        return new DeployableWorkers(workers, client);
    }

    @Override
    public void close() {
        client.kill();
        workers.processes().forEach(WorkerProcess::kill);
    }
}
