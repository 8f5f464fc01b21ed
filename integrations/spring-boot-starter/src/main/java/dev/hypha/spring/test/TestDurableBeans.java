package dev.hypha.spring.test;

import dev.hypha.durable.Durable;
import dev.hypha.spring.internal.DurableLauncher;
import dev.hypha.spring.internal.DurableStoreChoice;
import dev.hypha.testkit.cluster.DurableClock;
import dev.hypha.testkit.cluster.TestCluster;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/// Gives the nodes of [AutoConfigureTestCluster] the application's data source, or else a temporary store.
@ConditionalOnClass(Durable.class)
final class TestDurableBeans {
    @Bean
    DurableClock hyphaDurableClock(TestCluster cluster, ObjectProvider<DurableStoreChoice> store) {
        return Optional.ofNullable(store.getIfAvailable())
                .flatMap(DurableStoreChoice::ofBeans)
                .map(options -> DurableClock.start(cluster, options))
                .orElseGet(() -> DurableClock.start(cluster));
    }

    @Bean
    DurableLauncher hyphaTestDurableLauncher(ObjectProvider<TestCluster> cluster, ObjectProvider<DurableClock> clock) {
        return () -> {
            var _ = clock.getObject();
            return Durable.of(cluster.getObject().client());
        };
    }
}
