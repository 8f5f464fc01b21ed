package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/// Provides [Durable] if the application has that library, and the starter provides its runtime.
@AutoConfiguration(afterName = "dev.hypha.spring.HyphaAutoConfiguration")
@ConditionalOnClass(Durable.class)
@ConditionalOnBean(ManagedRuntime.class)
public final class DurableAutoConfiguration {
    DurableAutoConfiguration() {}

    @Bean
    DurableStoreChoice hyphaDurableStore(
            Environment environment, ObjectProvider<DurableOptions> options, ObjectProvider<DataSource> sources) {
        return new DurableStoreChoice(environment, options, sources);
    }

    @Bean
    @ConditionalOnMissingBean
    DurableLauncher hyphaDurableLauncher(ManagedRuntime runtime, DurableStoreChoice store) {
        return () ->
                store.ofBeans().map(options -> Durable.start(runtime, options)).orElseGet(() -> Durable.of(runtime));
    }

    @Bean
    ManagedDurable hyphaManagedDurable(
            DurableLauncher launcher, ManagedRuntime runtime, ConfigurableListableBeanFactory beans) {
        return new ManagedDurable(launcher, runtime, () -> DeclaredSchedule.of(beans));
    }

    @Bean
    Durable hyphaDurable(ManagedDurable managed) {
        return managed.standIn();
    }
}
