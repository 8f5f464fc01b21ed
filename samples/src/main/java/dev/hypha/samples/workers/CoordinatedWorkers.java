package dev.hypha.samples.workers;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Worker processes that share their coordination, and a client of them.
public final class CoordinatedWorkers implements AutoCloseable {
    private final Workers workers;
    private final List<String> settings;
    private final boolean hasFolders;
    private final Path folder;
    private final ClusterRuntime client;

    private CoordinatedWorkers(String cluster, int count, List<String> settings, boolean hasFolders)
            throws IOException, InterruptedException {
        this.workers = Workers.of(WorkerMain.class, cluster);
        this.settings = settings;
        this.hasFolders = hasFolders;
        this.folder = Files.createTempDirectory("hypha-" + cluster);
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        for (int i = 1; i <= count; i++) {
            workers.add(options("worker-" + i));
        }
        // The workers learn of each other from the client.
        this.client = ClusterRuntime.builder()
                .cluster(cluster)
                .client()
                .peers(workers.endpoints())
                .connectTimeout(Duration.ofMinutes(1))
                // A call for one worker waits until that has restarted, which takes long on a busy machine.
                .options(NodeOptions.DEFAULT.withPlacementTimeout(Duration.ofMinutes(2)))
                .start();
    }

    /// Starts workers that keep their state by Raft in a temporary folder, and connects to them.
    ///
    /// @param settings more lines for their properties files
    public static CoordinatedWorkers withRaft(String cluster, int count, String... settings)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of(
                "coordination.algorithm=raft", "coordination.expect=" + count, "coordination.election-timeout=500ms"));
        return new CoordinatedWorkers(cluster, count, all, true);
    }

    /// Starts workers that keep their state in etcd, below the prefix `hypha-sample/`, and connects to them.
    public static CoordinatedWorkers withEtcd(String cluster, int count, String endpoints)
            throws IOException, InterruptedException {
        return new CoordinatedWorkers(
                cluster,
                count,
                List.of(
                        "coordination.algorithm=etcd",
                        "coordination.etcd.endpoints=" + endpoints,
                        "coordination.etcd.namespace=hypha-sample"),
                false);
    }

    private String[] options(String name) throws IOException {
        String config = "--config=" + Files.write(folder.resolve(name + ".properties"), settings);
        return hasFolders
                ? new String[] {config, "--coordination=folder=" + folder.resolve(name)}
                : new String[] {config};
    }

    public ClusterRuntime client() {
        return client;
    }

    public List<String> names() {
        return workers.processes().stream().map(WorkerProcess::name).toList();
    }

    public WorkerProcess named(String name) {
        return workers.processes().get(names().indexOf(name));
    }

    public void killAndRestart(String name) throws IOException, InterruptedException {
        named(name).killAndWait();
        restart(name);
    }

    /// Starts a worker that has ended, with its folder and its port.
    public void restart(String name) throws IOException, InterruptedException {
        workers.replace(named(name), options(name));
    }

    private void end() {
        workers.processes().forEach(WorkerProcess::kill);
        workers.close();
        Folders.delete(folder);
    }

    @Override
    public void close() {
        client.kill();
        end();
    }
}
