package dev.hypha.spring;

import org.springframework.beans.factory.ObjectProvider;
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
    HealthIndicator hyphaHealthIndicator(ObjectProvider<HyphaRuntime> runtime) {
        return () -> of(HealthReport.ofNode(runtime));
    }

    static Health of(HealthReport health) {
        return Health.status(health.status()).withDetails(health.details()).build();
    }

    /// Replaces Boot's indicator of this name, which is the only member that the readiness group has by default.
    @Bean
    @ConditionalOnBean(ApplicationAvailability.class)
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    ReadinessStateHealthIndicator readinessStateHealthIndicator(
            ApplicationAvailability availability, ObjectProvider<HyphaRuntime> runtime) {
        return new ReadinessStateHealthIndicator(new NodeAvailability(availability, runtime));
    }
}
