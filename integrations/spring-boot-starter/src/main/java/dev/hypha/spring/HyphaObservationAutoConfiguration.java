package dev.hypha.spring;

import dev.hypha.observability.OpenTelemetryListener;
import dev.hypha.observability.OpenTelemetryProvider;
import dev.hypha.observability.RuntimeMetrics;
import dev.hypha.observability.RuntimeTraces;
import dev.hypha.observability.internal.GlobalTelemetry;
import dev.hypha.observability.micrometer.MicrometerMetrics;
import dev.hypha.spring.internal.HyphaSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/// Reports the node's metrics to the application's `MeterRegistry`, and its spans to the application's OpenTelemetry.
@AutoConfiguration(
        after = HyphaAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration",
            // Their names in Boot 3.
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.opentelemetry.OpenTelemetryAutoConfiguration"
        })
@ConditionalOnBean(HyphaSettings.class)
public final class HyphaObservationAutoConfiguration {
    private static final Duration NEW_METERS_PERIOD = Duration.ofSeconds(1);

    HyphaObservationAutoConfiguration() {}

    @Bean
    @ConditionalOnSingleCandidate(MeterRegistry.class)
    @ConditionalOnMissingBean
    RuntimeMetrics hyphaMetrics(MeterRegistry registry) {
        return RuntimeMetrics.of(MicrometerMetrics.in(registry, NEW_METERS_PERIOD));
    }

    /// The node finds a global instance, such as an agent's, by itself. A second listener would double each span.
    @Bean
    @ConditionalOnSingleCandidate(OpenTelemetry.class)
    @ConditionalOnMissingBean({RuntimeTraces.class, OpenTelemetryListener.class})
    @Nullable
    RuntimeTraces hyphaTraces(OpenTelemetry openTelemetry, HyphaSettings settings) {
        String chosen = settings.config().observation().settings().getOrDefault(OpenTelemetryProvider.KEY, "global");
        return chosen.equals("global") && !GlobalTelemetry.isSet() ? RuntimeTraces.of(openTelemetry) : null;
    }
}
