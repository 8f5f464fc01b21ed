package dev.hypha.cli.internal.run.report;

import dev.hypha.cli.internal.support.DisplayText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the workers on which the calls of a function ran much longer than on the others. Not thread safe.
///
/// It compares a worker's lower quartile with the upper quartile of the others, so that uneven inputs blame no worker.
final class SlowWorkers {
    private static final int CALLS_MIN = 2;
    private static final int RATIO_MIN = 3;

    /// Shorter times may be due to a round trip, or to a JVM that has just started.
    private static final Duration SLOW_MIN = Duration.ofSeconds(1);

    /// Times are counted in buckets that grow by 5 %.
    private static final double LOG_OF_BUCKET = Math.log(1.05);

    private final Map<String, Map<String, Times>> byFunctionAndWorker = new HashMap<>();

    private static final class Times {
        private final Map<Long, Long> callsByBucket = new TreeMap<>();
        private long calls;

        void add(long bucket, long count) {
            callsByBucket.merge(bucket, count, Long::sum);
            calls += count;
        }

        Duration quantile(double share) {
            long seen = 0;
            for (Map.Entry<Long, Long> each : callsByBucket.entrySet()) {
                seen += each.getValue();
                if (seen >= share * calls) {
                    return Duration.ofNanos(Math.round(Math.exp(each.getKey() * LOG_OF_BUCKET)));
                }
            }
            throw new IllegalStateException("no call was counted");
        }
    }

    void succeeded(String function, String worker, long runNanos) {
        byFunctionAndWorker
                .computeIfAbsent(function, _ -> new HashMap<>())
                .computeIfAbsent(worker, _ -> new Times())
                .add(Math.round(Math.log((double) Math.max(1, runNanos)) / LOG_OF_BUCKET), 1);
    }

    /// A line for each slow worker, and then the remedy.
    List<String> lines() {
        Map<String, String> byWorker = new TreeMap<>();
        byFunctionAndWorker.forEach((function, workers) -> workers.forEach((worker, own) -> {
            Times others = new Times();
            workers.values().stream()
                    .filter(each -> !each.equals(own))
                    .forEach(each -> each.callsByBucket.forEach(others::add));
            if (isMuchSlower(own, others)) {
                byWorker.putIfAbsent(
                        worker,
                        worker + " was slow: calls of " + function + " took about "
                                + DisplayText.duration(own.quantile(0.5)) + " there, and "
                                + DisplayText.duration(others.quantile(0.5)) + " elsewhere");
            }
        }));
        List<String> lines = new ArrayList<>(byWorker.values());
        if (!lines.isEmpty()) {
            lines.add("  leave out a slow worker, or let scope.speculate() copy slow idempotent calls to idle workers");
        }
        return lines;
    }

    private static boolean isMuchSlower(Times own, Times others) {
        return own.calls >= CALLS_MIN
                && others.calls >= CALLS_MIN
                && own.quantile(0.25).compareTo(SLOW_MIN) >= 0
                && own.quantile(0.25).compareTo(others.quantile(0.75).multipliedBy(RATIO_MIN)) >= 0;
    }
}
