package dev.hypha.samples.workers;

import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Worker processes that keep their coordination by Raft in a temporary folder, and a client of them.
public final class RaftWorkers implements AutoCloseable {
    private final Workers workers;
    private final int count;
    private final Path folder;
    private final ClusterRuntime client;

    private RaftWorkers(String cluster, int count) throws IOException, InterruptedException {
        this.workers = Workers.of(WorkerMain.class, cluster);
        this.count = count;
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
                .start();
    }

    /// Starts the workers, and connects to them.
    public static RaftWorkers start(String cluster, int count) throws IOException, InterruptedException {
        return new RaftWorkers(cluster, count);
    }

    private String[] options(String name) {
        return Stream.of(
                        "algorithm=raft", "expect=" + count, "election-timeout=500ms", "folder=" + folder.resolve(name))
                .map(setting -> "--coordination=" + setting)
                .toArray(String[]::new);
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
