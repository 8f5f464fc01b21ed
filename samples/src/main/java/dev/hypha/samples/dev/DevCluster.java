package dev.hypha.samples.dev;

import dev.hypha.console.spi.ApiException;
import dev.hypha.samples.workers.Folders;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import dev.hypha.units.DeployKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/// The worker processes of a dev cluster, and their temporary folder. All of them end with this process. Thread-safe.
final class DevCluster {
    static final String NAME = "dev";

    private final Workers workers = Workers.of(DevNode.class, NAME);

    /// Created by the workers.
    private final Path folder = Path.of(System.getProperty("java.io.tmpdir"), "hypha-dev-" + UUID.randomUUID());

    private final DeployKey key = DeployKey.generate();

    private final DevAccess access;

    private DevCluster(DevAccess access) {
        this.access = access;
    }

    /// Starts the workers, and does not wait for them.
    static DevCluster start(int nodes, DevAccess access) throws IOException {
        DevCluster cluster = new DevCluster(access);
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::end));
        for (int i = 0; i < nodes; i++) {
            cluster.workers.add(cluster.workerArguments()).whenFailed(DevCluster::report);
        }
        return cluster;
    }

    private static void report(String failure) {
        System.err.println("hypha: " + failure);
    }

    private String[] workerArguments() {
        return new String[] {access.name(), key.publicKey(), folder.toString()};
    }

    String[] endpoints() throws IOException, InterruptedException {
        return workers.endpoints();
    }

    List<WorkerProcess> processes() {
        return workers.processes();
    }

    /// The key that the workers trust.
    DeployKey key() {
        return key;
    }

    Path folder() {
        return folder;
    }

    synchronized void kill(String name) throws InterruptedException {
        named(name).killAndWait();
        if (processes().stream().noneMatch(WorkerProcess::isAlive)) {
            Folders.delete(folder); // no worker is left to do this if this process is killed too
        }
    }

    /// Starts a worker again at its former address, unless it runs.
    synchronized void restart(String name) throws IOException, InterruptedException {
        if (!named(name).isAlive()) {
            workers.replace(named(name), workerArguments()).whenFailed(DevCluster::report);
        }
    }

    private WorkerProcess named(String name) {
        return processes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because(
                        "the dev cluster has no worker '" + name + "'; GET /dev lists all"));
    }

    private void end() {
        processes().forEach(WorkerProcess::kill);
        workers.close();
        Folders.delete(folder);
    }
}
