package dev.hypha.testkit.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs a test on its own cluster. On a class, this applies to each of its tests.
///
/// ```java
/// @ClusterTest(nodes = 3)
/// void shopSurvivesTheLossOfANode(DistributedRuntime client, Faults faults) throws InterruptedException {
///     faults.kill("node-2");
///     assertEquals(42, client.spawn(ShopCalls.price("book").retrying(RetryPolicy.upTo(3))).join());
/// }
/// ```
///
/// Tests, and methods that run before and after each test, may have these parameters:
///
/// - `DistributedRuntime`: the client, or a worker if annotated with [OnNode];
/// - `List<DistributedRuntime>`: the workers at the beginning of the test;
/// - [Faults]; [TestCluster];
/// - `Durable` and [DurableClock]: either one gives all nodes a store for durable calls.
///
/// If a test fails, its seed is printed, with the command for running it again with that seed. The cluster is always
/// closed after the test.
@Documented
@Test
@ExtendWith(ClusterTestExtension.class)
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface ClusterTest {
    /// The number of workers, without the client.
    ///
    /// @return at least 1
    int nodes() default 3;

    /// The transport between the nodes.
    ///
    /// @return TCP by default
    ClusterTransport transport() default ClusterTransport.TCP;

    /// The seed of the random faults. The system property `hypha.test.seed` overrides it.
    ///
    /// @return the seed; 0 for a different one in each run
    long seed() default 0;

    /// Whether each durable parent is restarted after each of its operations: see [DurableClock#restartParents].
    ///
    /// @return true to fail the test if a parent then acts differently
    boolean restartParents() default false;

    /// Additional configuration of the nodes, such as labels and bound objects.
    ///
    /// @return a class with a constructor without parameters that is accessible from the test
    Class<? extends ClusterSetup> setup() default ClusterSetup.None.class;
}
