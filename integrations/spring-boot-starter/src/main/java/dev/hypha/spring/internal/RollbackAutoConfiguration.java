package dev.hypha.spring.internal;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/// Rolls back the transactions of stopped calls, also in an application that starts its runtime itself.
@AutoConfiguration
@ConditionalOnClass(name = "org.springframework.transaction.PlatformTransactionManager")
public final class RollbackAutoConfiguration {
    RollbackAutoConfiguration() {}

    @Bean
    static RollbackPostProcessor hyphaRollbacks(BeanFactory beans) {
        return new RollbackPostProcessor(beans);
    }
}
