package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.Messages;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// The pods that a Job still counts although they can take no worker: a sidecar has outlasted the worker's container,
/// the node is gone, or the run has given the pod back. Used by one thread after the other.
final class UselessPods {
    /// A pod whose only container has ended counts as running for a moment.
    private static final Duration ENDING_MAX = Duration.ofSeconds(5);

    private final Messages messages;
    private final LongSupplier nanos;
    private final Set<String> released = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private final Map<String, Long> endedSince = new HashMap<>();

    UselessPods(Messages messages, LongSupplier nanos) {
        this.messages = messages;
        this.nanos = nanos;
    }

    void addReleased(String pod) {
        released.add(pod);
    }

    boolean has(Pod pod) {
        return released.contains(pod.name());
    }

    boolean isEmpty() {
        return released.isEmpty() && endedSince.isEmpty();
    }

    /// Takes each new list of the Job's pods, and returns for how many the Job must make up.
    int countAndDelete(List<Pod> pods, Kubectl kubectl) throws InterruptedException {
        List<Pod> counted = pods.stream().filter(Pod::isCountedByJob).toList();
        Set<String> names = counted.stream().map(Pod::name).collect(Collectors.toSet());
        List.of(deleted, endedSince.keySet()).forEach(each -> each.retainAll(names));
        // A Job that shrinks before it knows of a pod's end deletes its youngest pod, which may have a worker.
        released.retainAll(
                pods.stream().filter(Pod::isTrackedByJob).map(Pod::name).collect(Collectors.toSet()));
        Set<String> useless = new HashSet<>(released);
        for (Pod each : counted) {
            if (each.hasEnded() && isLingering(each)) {
                useless.add(each.name());
                if (!each.isDeleted() && deleted.add(each.name())) {
                    delete(each, kubectl);
                }
            }
        }
        return useless.size();
    }

    private boolean isLingering(Pod pod) {
        return nanos.getAsLong() - endedSince.computeIfAbsent(pod.name(), _ -> nanos.getAsLong())
                >= ENDING_MAX.toNanos();
    }

    private void delete(Pod pod, Kubectl kubectl) throws InterruptedException {
        Tool.Result result = kubectl.run("", "delete", "pod", pod.name(), "--ignore-not-found", "--wait=false");
        if (result.errors().contains("(Forbidden)")) {
            messages.sayOnce("pods whose worker has ended stay until the run ends, as their other containers still run;"
                    + " to free them, ask for the right to delete pods");
        }
    }
}
