package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.cli.internal.run.workers.Scheduler;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Hands the running pods of a Job to the run's workers. All that want to know of a pod share one list, and nothing is
/// asked while all workers run. Thread safe.
public final class PodPool implements Scheduler {
    private static final Duration PAUSE_FIRST = Duration.ofMillis(150);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /// The pause is this part of the time since the last pod was taken or given back.
    private static final int PAUSE_DIVISOR = 8;

    /// How old a list may be for a worker whose carrier has broken, which all do in an outage.
    private static final Duration RECENT = Duration.ofSeconds(1);

    /// A node reports why it has ended a pod only when the pod's processes are gone.
    private static final int LOOKS_FOR_REASON = 4;

    private final RunJob job;
    private final MissingPods missing;
    private final UselessPods useless;
    private final Set<String> digests = ConcurrentHashMap.newKeySet();
    private final Lock lock = new ReentrantLock(true);

    // Guarded by the lock.
    private final Map<String, String> podsOfWorkers = new HashMap<>();
    private int wanted;
    private List<Pod> pods = List.of();
    private Optional<LaunchException> failure = Optional.empty();
    private long listedNanos = System.nanoTime();
    private long changedNanos = listedNanos;

    public PodPool(RunJob job, Messages messages) {
        this.job = job;
        wanted = job.parallelism();
        missing = new MissingPods(job, messages, System::nanoTime);
        useless = new UselessPods(messages, System::nanoTime);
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
                Optional<Pod> free = pods(listedNanos - asked < 0 || isListOld()).stream()
                        .filter(pod ->
                                pod.takesWorker() && !useless.has(pod) && !podsOfWorkers.containsValue(pod.name()))
                        .findFirst();
                if (free.isPresent()) {
                    podsOfWorkers.put(worker, free.get().name());
                    changedNanos = System.nanoTime();
                    free.get().imageDigest().ifPresent(digests::add);
                    return free.get();
                }
                missing.throwIfHopeless();
            } finally {
                lock.unlock();
            }
            Thread.sleep(PAUSE_FIRST.dividedBy(3));
        }
    }

    /// Records that a worker has left, and has told its pod to end.
    void release(String worker) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            Optional.ofNullable(podsOfWorkers.remove(worker)).ifPresent(useless::addReleased);
            changedNanos = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void workerStarts() {
        job.hasWorker();
    }

    @Override
    public void keep(int machines) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            wanted = machines;
            if ((job.parallelism() != wanted || !useless.isEmpty()) && isListOld()) {
                var _ = pods(true);
            }
        } catch (LaunchException e) {
            // Workers that wait for a pod report it, and so does the renewal of the lease.
        } finally {
            lock.unlock();
        }
    }

    private boolean isListOld() {
        long now = System.nanoTime();
        return now - listedNanos
                >= Math.clamp((now - changedNanos) / PAUSE_DIVISOR, PAUSE_FIRST.toNanos(), PAUSE_MAX.toNanos());
    }

    /// @throws LaunchException if the last listing has failed
    private List<Pod> pods(boolean listsAnew) throws IOException, InterruptedException {
        if (listsAnew) {
            long begun = System.nanoTime();
            try {
                list();
                failure = Optional.empty();
                listedNanos = begun;
            } catch (LaunchException e) {
                failure = Optional.of(e);
                listedNanos = System.nanoTime(); // those that have waited meanwhile would only fail again
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return pods;
    }

    private void list() throws IOException, InterruptedException {
        Kubectl kubectl = job.open();
        pods =
                kubectl
                        .json("", "get", "pods", "--selector=job-name=" + job.name(), "--output=json")
                        .objects("items")
                        .stream()
                        .map(each -> new Pod(each, job.container()))
                        .toList();
        int needed = wanted + useless.countAndDelete(pods, kubectl);
        if (needed != job.parallelism()) {
            job.setParallelism(needed);
        }
        missing.explain(pods, wanted, kubectl);
    }

    /// The present state of a pod; empty if it is gone.
    private Optional<Pod> recent(Pod pod) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            return pods(System.nanoTime() - listedNanos >= RECENT.toNanos()).stream()
                    .filter(each -> each.name().equals(pod.name()))
                    .findAny();
        } finally {
            lock.unlock();
        }
    }

    /// Whether Kubernetes says that a pod has ended.
    ///
    /// @throws LaunchException if it cannot be asked
    boolean isGone(Pod pod) throws IOException, InterruptedException {
        return recent(pod).map(Pod::hasEnded).orElse(true);
    }

    /// Empty if the pod runs on, or Kubernetes gives no reason.
    Optional<MachineEnd> whyEnded(Pod pod) throws InterruptedException {
        try {
            for (int looks = 1; ; looks++) {
                Optional<Pod> now = recent(pod);
                Optional<MachineEnd> why = now.flatMap(Pod::whyEnded);
                if (why.isPresent() || now.isEmpty() || !now.get().isCountedByJob() || looks == LOOKS_FOR_REASON) {
                    return why;
                }
                Thread.sleep(RECENT);
            }
        } catch (IOException | LaunchException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean hasQueuedAll() {
        return missing.areAllQueued();
    }

    @Override
    public Optional<Launcher.Image> image() {
        return job.image().map(name -> new Launcher.Image(name, Set.copyOf(digests)));
    }

    @Override
    public Optional<String> request() throws InterruptedException {
        return Optional.of("this Job of Kubernetes:" + System.lineSeparator() + job.describe());
    }

    @Override
    public void close() {
        job.close();
    }
}
