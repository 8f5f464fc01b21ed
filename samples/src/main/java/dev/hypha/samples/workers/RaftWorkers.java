package dev.hypha.samples.workers;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Worker processes that keep their coordination by Raft in a temporary folder, and a client of them.
public final class RaftWorkers implements AutoCloseable {
    private final Workers workers;
    private final List<String> settings;
    private final Path folder;
    private final ClusterRuntime client;

    private RaftWorkers(String cluster, int count, List<String> more) throws IOException, InterruptedException {
        this.workers = Workers.of(WorkerMain.class, cluster);
        this.settings = new ArrayList<>(more);
        settings.addAll(List.of(
                "coordination.algorithm=raft", "coordination.expect=" + count, "coordination.election-timeout=500ms"));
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

    /// Starts the workers, and connects to them.
    ///
    /// @param settings more lines for their properties files
    public static RaftWorkers start(String cluster, int count, String... settings)
            throws IOException, InterruptedException {
        return new RaftWorkers(cluster, count, List.of(settings));
    }

    private String[] options(String name) throws IOException {
        return new String[] {
            "--config=" + Files.write(folder.resolve(name + ".properties"), settings),
            "--coordination=folder=" + folder.resolve(name)
        };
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
