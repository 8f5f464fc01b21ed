package dev.hypha.spring;

import dev.hypha.spring.internal.ManagedRuntime;
import dev.hypha.spring.internal.NodeReadiness;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/// Adds the health indicator `hypha`, and makes the readiness probe depend on the node.
@AutoConfiguration(
        after = {HyphaAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class},
        beforeName = {
            "org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration",
            "org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration"
        })
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(HyphaRuntime.class)
@ConditionalOnEnabledHealthIndicator("hypha")
public final class HyphaHealthAutoConfiguration {
    HyphaHealthAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(name = "hyphaHealthIndicator")
    HealthIndicator hyphaHealthIndicator(HyphaRuntime runtime) {
        return () -> ManagedRuntime.whyUnhealthy(runtime)
                .map(reason -> Health.outOfService().withDetail("reason", reason))
                .orElseGet(() -> Health.up()
                        .withDetail("node", runtime.self().id().name())
                        .withDetail("workers", NodeReadiness.workers(runtime)))
                .build();
    }

    /// Replaces Boot's indicator of this name, which is the only member that the readiness group has by default.
    @Bean
    @ConditionalOnBean(ApplicationAvailability.class)
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    ReadinessStateHealthIndicator readinessStateHealthIndicator(
            ApplicationAvailability availability, HyphaRuntime runtime) {
        return new ReadinessStateHealthIndicator(new NodeAvailability(availability, runtime));
    }
}
