package dev.hypha.spring;

import dev.hypha.spring.internal.ManagedRuntime;
import dev.hypha.spring.internal.NodeReadiness;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/// What an indicator says, in Boot 3 and 4.
///
/// @param status the code of Boot's status
record HealthReport(String status, Map<String, ?> details) {
    /// @param bean empty if a test has replaced it with a mock of another type
    static HealthReport ofNode(ObjectProvider<HyphaRuntime> bean) {
        @Nullable HyphaRuntime runtime = bean.getIfAvailable();
        if (runtime == null) {
            return new HealthReport("UNKNOWN", Map.of());
        }
        return ManagedRuntime.whyUnhealthy(runtime)
                .map(reason -> new HealthReport("OUT_OF_SERVICE", Map.of("reason", reason)))
                .orElseGet(() -> new HealthReport(
                        "UP",
                        new TreeMap<>(Map.of(
                                "node", runtime.self().id().name(), "workers", NodeReadiness.workers(runtime)))));
    }

    /// A replica that stands by is healthy.
    static HealthReport ofStreams(ObjectProvider<StreamJobBean> jobs) {
        Map<String, String> details = new TreeMap<>();
        jobs.forEach(job -> details.put(
                job.name(),
                job.problem()
                        .or(() -> job.running().map(it -> it.progress().line()))
                        .orElse("standing by")));
        return new HealthReport(jobs.stream().anyMatch(job -> job.problem().isPresent()) ? "DOWN" : "UP", details);
    }
}
