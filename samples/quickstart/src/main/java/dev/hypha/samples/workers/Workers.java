package dev.hypha.samples.workers;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The worker processes of a run.
public final class Workers implements AutoCloseable {
    private static final Duration JOIN_MAX = Duration.ofMinutes(1);

    private final Program program;
    private final String cluster;
    private final List<WorkerProcess> processes = new CopyOnWriteArrayList<>();

    private Workers(Program program, String cluster) {
        this.program = program;
        this.cluster = cluster;
    }

    /// Starts workers that have the samples' functions concurrently, named `worker-1` and so on, and waits until
    /// all are ready.
    ///
    /// @param cluster the name of the cluster
    /// @param count the number of workers
    /// @return the workers
    /// @throws IOException if one ended or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public static Workers start(String cluster, int count) throws IOException, InterruptedException {
        Workers workers = of(WorkerMain.class, cluster);
        try {
            for (int i = 1; i <= count; i++) {
                workers.add();
            }
            workers.awaitReady();
            return workers;
        } catch (IOException | InterruptedException | RuntimeException e) {
            workers.close();
            throw e;
        }
    }

    /// Prepares to start workers; there are none yet.
    ///
    /// @param program has the main method of the processes, which takes the options of `hypha node`
    /// @param cluster the name of the cluster
    /// @return the workers
    public static Workers of(Class<?> program, String cluster) {
        return new Workers(Program.of(program), cluster);
    }

    /// Starts another worker, and does not wait for it. Must be called by one thread at a time.
    ///
    /// @param options more options of its program
    /// @return the worker
    /// @throws IOException if the process cannot be started
    public WorkerProcess add(String... options) throws IOException {
        WorkerProcess started = WorkerProcess.start(
                program, cluster, "worker-" + (processes.size() + 1), WorkerProcess.ANY_PORT, options);
        processes.add(started);
        return started;
    }

    /// Waits until all workers are ready.
    ///
    /// @throws IOException if one ended or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public void awaitReady() throws IOException, InterruptedException {
        for (WorkerProcess process : processes) {
            String unusedAsOnlyTheWaitMatters = process.endpoint();
        }
    }

    /// Waits until all workers are ready, and a caller can send calls to each.
    ///
    /// @param caller a node of their cluster
    /// @throws IOException if one ended or takes too long
    /// @throws InterruptedException if interrupted while waiting
    public void awaitKnownTo(DistributedRuntime caller) throws IOException, InterruptedException {
        awaitReady();
        long deadline = System.nanoTime() + JOIN_MAX.toNanos();
        for (WorkerProcess process : processes) {
            while (caller.nodes().stream()
                    .noneMatch(
                            node -> node.id().name().equals(process.name()) && node.state() == NodeInfo.State.ACTIVE)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException(process.name() + " at " + process.endpoint() + " has not joined after "
                            + JOIN_MAX.toSeconds() + " s");
                }
                Thread.sleep(10);
            }
        }
    }

    /// The endpoints at which the workers accept connections.
    ///
    /// @return the endpoints, in the order of the workers' names
    /// @throws IOException if one ended or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public String[] endpoints() throws IOException, InterruptedException {
        List<String> endpoints = new ArrayList<>();
        for (WorkerProcess process : processes) {
            endpoints.add(process.endpoint());
        }
        return endpoints.toArray(String[]::new);
    }

    /// The latest process of each worker, in the order of their names.
    ///
    /// @return the workers
    public List<WorkerProcess> processes() {
        return processes;
    }

    /// Starts a new process in place of one that has ended, with the same name and endpoint, and waits until it
    /// is ready. Must be called by one thread at a time.
    ///
    /// @param ended the process that has ended
    /// @param options more options of its program
    /// @return the new process
    /// @throws IOException if it ends at once or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public WorkerProcess replace(WorkerProcess ended, String... options) throws IOException, InterruptedException {
        return replace(ended, program, options);
    }

    /// Starts another program in place of a process that has ended, like the other `replace`.
    ///
    /// @param ended the process that has ended
    /// @param program the new program
    /// @param options more options of its program
    /// @return the new process
    /// @throws IOException if it ends at once or takes too long; the message has its output
    /// @throws InterruptedException if interrupted while waiting
    public WorkerProcess replace(WorkerProcess ended, Program program, String... options)
            throws IOException, InterruptedException {
        WorkerProcess started = WorkerProcess.start(program, cluster, ended.name(), ended.endpoint(), options);
        processes.set(processes.indexOf(ended), started);
        String unusedAsOnlyTheWaitMatters = started.endpoint();
        return started;
    }

    /// The last worker.
    ///
    /// @return the worker
    public WorkerProcess last() {
        return processes.getLast();
    }

    /// Ends all workers, concurrently.
    @Override
    public void close() {
        List<Thread> ending = new ArrayList<>();
        for (WorkerProcess process : processes) {
            ending.add(Thread.startVirtualThread(process::close));
        }
        for (Thread each : ending) {
            try {
                each.join();
            } catch (InterruptedException e) {
                processes.forEach(WorkerProcess::kill);
                Thread.currentThread().interrupt();
            }
        }
    }
}
