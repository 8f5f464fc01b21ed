package dev.hypha.alerts.internal.watch;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What notifies.
///
/// @param period the time between observations
/// @param findings the rules of findings that notify, each with how long a finding must last
/// @param learned the metrics whose unusual values notify
public record Rules(Duration period, Map<String, Duration> findings, Set<Metric> learned, List<Threshold> thresholds) {
    static final String FAILS = "function-fails";

    /// The rules of findings that notify only if a user says so.
    public static final Set<String> QUIET = Set.of(
            "node-draining",
            "node-cordoned",
            "calls-abandoned",
            "calls-lost",
            "task-long",
            "versions-differ",
            "code-differs",
            "library-unusual");

    /// The rules without a file.
    public static final Rules DEFAULT = new Rules(
            Duration.ofSeconds(10),
            Map.ofEntries(
                    Map.entry("node-down", Duration.ofSeconds(40)),
                    Map.entry("node-fenced", Duration.ofSeconds(40)),
                    Map.entry("node-silent", Duration.ofSeconds(90)),
                    Map.entry("node-stuck", Duration.ofSeconds(20)),
                    Map.entry("node-avoided", Duration.ofMinutes(1)),
                    Map.entry("node-memory", Duration.ofMinutes(5)),
                    Map.entry("certificate-expired", Duration.ZERO),
                    Map.entry("certificate-expiring", Duration.ofHours(12)),
                    Map.entry(FAILS, Duration.ofSeconds(20)),
                    Map.entry("function-waits", Duration.ofMinutes(5)),
                    Map.entry("task-stuck", Duration.ofMinutes(5)),
                    Map.entry("library-failing", Duration.ofSeconds(30)),
                    Map.entry("library-slow", Duration.ofMinutes(2))),
            Set.of(Metric.values()),
            List.of());
}
