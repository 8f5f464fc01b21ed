package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Hands the running pods of a Job to the run's workers. Those that wait take turns at listing the pods, so nothing is
/// asked while all run. Thread safe.
public final class PodPool {
    private static final Duration PAUSE_FIRST = Duration.ofMillis(150);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /// The pause is this part of the time since the last pod was taken or given back.
    private static final int PAUSE_DIVISOR = 8;

    private final RunJob job;
    private final MissingPods missing;
    private final Lock lock = new ReentrantLock(true);

    // Guarded by the lock.
    private final Map<String, String> podsOfWorkers = new HashMap<>();
    private List<Pod> pods = List.of();
    private long listedNanos = System.nanoTime();
    private long changedNanos = listedNanos;

    public PodPool(RunJob job, Messages messages) {
        this.job = job;
        missing = new MissingPods(job, messages, System::nanoTime);
    }

    Kubectl kubectl() throws IOException, InterruptedException {
        return job.open();
    }

    /// Waits for a pod that no other worker has. A worker's last pod is free again, if it still runs.
    Pod take(String worker) throws IOException, InterruptedException {
        long asked = System.nanoTime();
        while (true) {
            lock.lockInterruptibly();
            try {
                if (podsOfWorkers.remove(worker) != null) {
                    changedNanos = System.nanoTime();
                }
                if (listedNanos - asked < 0 || isListOld()) {
                    list();
                }
                Optional<Pod> free = pods.stream()
                        .filter(pod -> pod.takesWorker() && !podsOfWorkers.containsValue(pod.name()))
                        .findFirst();
                if (free.isPresent()) {
                    podsOfWorkers.put(worker, free.get().name());
                    changedNanos = System.nanoTime();
                    return free.get();
                }
                missing.throwIfHopeless();
            } finally {
                lock.unlock();
            }
            Thread.sleep(PAUSE_FIRST.dividedBy(3));
        }
    }

    private boolean isListOld() {
        long now = System.nanoTime();
        return now - listedNanos
                >= Math.clamp((now - changedNanos) / PAUSE_DIVISOR, PAUSE_FIRST.toNanos(), PAUSE_MAX.toNanos());
    }

    private void list() throws IOException, InterruptedException {
        Kubectl kubectl = job.open();
        long begun = System.nanoTime();
        pods =
                kubectl
                        .json("", "get", "pods", "--selector=job-name=" + job.name(), "--output=json")
                        .objects("items")
                        .stream()
                        .map(Pod::new)
                        .toList();
        listedNanos = begun;
        missing.explain(pods, kubectl);
    }

    /// Whether Kubernetes says that a pod has ended.
    boolean isGone(Pod pod) throws IOException, InterruptedException {
        Tool.Result result = job.open().run("", "get", "pod", pod.name(), "--output=json");
        return result.isSuccess() ? new Pod(Json.parse(result.output())).hasEnded() : Kubectl.isNotFound(result);
    }
}
