package dev.hypha.spring;

import dev.hypha.stream.StreamJob;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Adds the health indicator `hyphaStreams` to an application that has a [StreamJobBean].
@AutoConfiguration
@ConditionalOnClass(StreamJob.class)
@ConditionalOnBean(StreamJobBean.class)
@ConditionalOnExpression("${management.health.hypha-streams.enabled:${management.health.defaults.enabled:true}}")
final class StreamHealthAutoConfiguration {
    StreamHealthAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class OfBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "hyphaStreamsHealthIndicator")
        HealthIndicator hyphaStreamsHealthIndicator(ObjectProvider<StreamJobBean> jobs) {
            return () -> HyphaHealthAutoConfiguration.of(HealthReport.ofStreams(jobs));
        }
    }

    @Bean
    @ConditionalOnClass(name = Boot3HealthAutoConfiguration.ACTUATE + "health.HealthIndicator")
    @ConditionalOnMissingBean(name = "hyphaStreamsHealthIndicator")
    static FactoryBean<Object> hyphaStreamsHealthIndicator(ObjectProvider<StreamJobBean> jobs) {
        return Boot3HealthAutoConfiguration.indicatorOf(() -> HealthReport.ofStreams(jobs));
    }
}
