package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.worker.ClaimSwitch;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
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
    ApplicationClaims hyphaClaims(ApplicationContext context, StartHold hold) {
        return new ApplicationClaims(context, hold);
    }

    @Bean
    NodeBinding<ClaimSwitch> hyphaClaimSwitch(ApplicationClaims claims) {
        return new NodeBinding<>(ClaimSwitch.class, new ClaimSwitch(claims::state));
    }

    @Bean
    @ConditionalOnMissingBean
    DurableLauncher hyphaDurableLauncher(ObjectProvider<ManagedRuntime> runtime, DurableStoreChoice store) {
        return () -> store.launch(runtime.getObject());
    }

    /// A test may replace the runtime with a mock.
    @Bean
    ManagedDurable hyphaManagedDurable(
            DurableLauncher launcher,
            ObjectProvider<ManagedRuntime> runtime,
            DurableStoreChoice store,
            ConfigurableListableBeanFactory beans) {
        return new ManagedDurable(launcher, runtime, store, () -> DeclaredSchedule.of(beans));
    }

    @Bean
    Durable hyphaDurable(ManagedDurable managed) {
        return managed.standIn();
    }
}
