package dev.hypha.stream.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.jobs.internal.OwnThread;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.WorkerLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Runs a worker in a call, until the driver cancels it or is lost.
public final class WorkerTask implements WorkerLoop.Links, AutoCloseable {
    /// What a worker starts with.
    ///
    /// @param nodes the node of each worker
    public record Start(Launch launch, int worker, List<NodeId> nodes, NodeId driver) {}

    private final Pipe driver;
    private final Map<Integer, Pipe> peers = new TreeMap<>();
    private volatile boolean isExchanging;
    /// The bytes of the last exchange, until the worker has processed them.
    private volatile long inWork;

    private WorkerTask(TaskContext task, Start start) {
        driver = new Pipe(task, start.launch.id(), start.worker, Pipe.DRIVER, start.driver);
        for (int other = 0; other < start.nodes.size(); other++) {
            if (other != start.worker) {
                peers.put(other, new Pipe(task, start.launch.id(), start.worker, other, start.nodes.get(other)));
            }
        }
    }

    public static void run(TaskContext task, String name, Supplier<Job> job, Start start) throws InterruptedException {
        OwnThread.call("stream-" + name + "-" + start.worker, task, () -> {
            try (WorkerTask links = new WorkerTask(task, start);
                    JobMetrics metrics = JobMetrics.of(task.runtime(), name)) {
                metrics.gauge("hypha.stream.backlog", () -> Optional.of(links.backlog()));
                WorkerLoop.run(job, start.launch, start.worker, start.nodes.size(), links);
                // The pipes stay open. Otherwise other workers could report their loss before the cause arrives.
                while (!task.cancellation().isRequested()) {
                    links.nextRound();
                }
                return true;
            } catch (ExecutionFailure driverIsGone) {
                return false;
            }
        });
    }

    @Override
    public Round nextRound() throws InterruptedException {
        return (Round) Pipe.ROUNDS.read(new ByteReader(driver.receive()));
    }

    @Override
    public List<byte[]> exchange(List<byte[]> mail) throws InterruptedException {
        isExchanging = true;
        for (Map.Entry<Integer, Pipe> peer : peers.entrySet()) {
            peer.getValue().send(mail.get(peer.getKey()));
        }
        List<byte[]> received = new ArrayList<>(mail);
        long bytes = 0;
        for (Map.Entry<Integer, Pipe> peer : peers.entrySet()) {
            received.set(peer.getKey(), peer.getValue().receive());
            bytes += received.get(peer.getKey()).length;
        }
        inWork = bytes;
        isExchanging = false;
        return received;
    }

    /// A worker that waits for a slow one has unread mail of the others, but is not behind.
    private long backlog() {
        return isExchanging
                ? 0
                : inWork + peers.values().stream().mapToLong(Pipe::unread).sum();
    }

    @Override
    public void reply(WorkerLoop.Reply reply) throws InterruptedException {
        inWork = 0;
        driver.send(Pipe.REPLIES.encode(reply));
    }

    @Override
    public void close() {
        driver.close();
        peers.values().forEach(Pipe::close);
    }
}
