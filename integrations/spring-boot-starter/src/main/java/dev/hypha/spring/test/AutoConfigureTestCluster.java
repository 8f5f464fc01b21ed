package dev.hypha.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextCustomizerFactories;

/// Makes the application of a `@SpringBootTest` the client of a cluster in the test's JVM. It needs `testkit-cluster`.
///
/// The workers run functions on the application's beans. The test can inject [dev.hypha.testkit.cluster.Faults] and
/// [dev.hypha.testkit.cluster.TestCluster], and beans of [dev.hypha.testkit.cluster.ClusterSetup] change single nodes.
/// Before each test, faults are healed and missing workers restart, so tests of one context must not run in parallel.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Import({TestClusterBeans.class, TestDurableBeans.class})
@ContextCustomizerFactories({ClusterPreloader.class, ClusterSize.class})
@ExtendWith(ClusterRepair.class)
public @interface AutoConfigureTestCluster {
    /// The number of workers, which are called `node-1`, `node-2` and so on.
    ///
    /// @return at least 1
    int nodes() default 3;
}
