package dev.hypha.bench.workloads;

import dev.hypha.annotations.DistributedFunction;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/// Counts how many calls of each workload run at once in this JVM.
final class Concurrency {
    private static final Map<String, Integer> NOW = new ConcurrentHashMap<>();
    private static final Map<String, Integer> PEAKS = new ConcurrentHashMap<>();

    private Concurrency() {}

    static long count(String workload, Callable<Long> body) throws Exception {
        PEAKS.merge(workload, NOW.merge(workload, 1, Integer::sum), Math::max);
        try {
            return body.call();
        } finally {
            NOW.merge(workload, -1, Integer::sum);
        }
    }

    /// Returns the most that have run at once, and begins anew.
    @DistributedFunction
    static int takePeak(String workload) {
        return Objects.requireNonNull(PEAKS.remove(workload), workload);
    }
}
