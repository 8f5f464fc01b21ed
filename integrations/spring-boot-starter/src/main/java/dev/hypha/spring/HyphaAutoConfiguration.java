package dev.hypha.spring;

import dev.hypha.DistributedRuntime;
import dev.hypha.spring.internal.AsyncPostProcessor;
import dev.hypha.spring.internal.ConfiguredLauncher;
import dev.hypha.spring.internal.HyphaSettings;
import dev.hypha.spring.internal.ManagedRuntime;
import dev.hypha.spring.internal.NodeBeans;
import dev.hypha.spring.internal.NodeLauncher;
import dev.hypha.spring.internal.NodeReadiness;
import dev.hypha.spring.internal.RollbackAutoConfiguration;
import dev.hypha.spring.internal.StartHold;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;

/// Provides the [HyphaRuntime], unless the application has its own [DistributedRuntime] or `hypha.enabled` is false.
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "hypha.enabled", matchIfMissing = true)
@ConditionalOnMissingBean(DistributedRuntime.class)
@Import(RollbackAutoConfiguration.class)
public final class HyphaAutoConfiguration {
    HyphaAutoConfiguration() {}

    @Bean
    static AsyncPostProcessor hyphaAsyncFunctions() {
        return new AsyncPostProcessor();
    }

    @Bean
    HyphaSettings hyphaSettings(ConfigurableEnvironment environment) {
        return HyphaSettings.of(environment);
    }

    @Bean
    NodeBeans hyphaNodeBeans(ConfigurableListableBeanFactory beans) {
        return new NodeBeans(beans);
    }

    @Bean
    StartHold hyphaStartHold(ApplicationContext context, HyphaSettings settings) {
        return new StartHold(context, settings.readyTimeout());
    }

    @Bean
    @ConditionalOnMissingBean
    NodeLauncher hyphaLauncher(
            HyphaSettings settings, NodeBeans beans, StartHold hold, ObjectProvider<HyphaCustomizer> customizers) {
        return new ConfiguredLauncher(settings, beans, hold, customizers);
    }

    @Bean
    NodeReadiness hyphaReadiness(HyphaSettings settings) {
        return new NodeReadiness(settings.config());
    }

    @Bean
    ManagedRuntime hyphaRuntime(
            NodeLauncher launcher, NodeReadiness readiness, HyphaSettings settings, ApplicationEventPublisher events) {
        return new ManagedRuntime(launcher, readiness, settings, events);
    }
}
