package dev.hypha.spring.test;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.cluster.TestCluster;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/// Loads the classes of a cluster on another thread, while Spring reads its configuration. They take most of the time
/// of the first cluster in a JVM, which itself has to wait for the application's beans.
///
/// It is a record because tests share a context only if their customizers are equal.
record ClusterPreloader() implements ContextCustomizerFactory, ContextCustomizer {
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return this;
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        if (Runtime.getRuntime().availableProcessors() > 1 && !BEGUN.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("hypha-preload").start(ClusterPreloader::preload);
        }
    }

    /// A node that has none of the application's functions, and reports to nobody.
    private static ClusterRuntimeBuilder node(String name) {
        return ClusterRuntime.builder()
                .node(name)
                .functions()
                .observation(Map.of("otel", "off"))
                .coordination(Map.of("algorithm", "single", "members", "preload"));
    }

    private static void preload() {
        try {
            MethodHandles.lookup().ensureInitialized(TestCluster.class);
            ClusterRuntime worker = node("preload").listen("tcp://127.0.0.1:0").start();
            try {
                node("preload-client")
                        .client()
                        .peers(worker.endpoint().orElseThrow().toString())
                        .start()
                        .kill();
                // Registers bring Jackson 2, and Actuator builds a mapper when it finds that.
                Coordination.of(worker).registers("preload", String.class).put("key", "");
            } finally {
                worker.kill();
            }
        } catch (IllegalAccessException | InterruptedException | RuntimeException | LinkageError e) {
            // The start of the real cluster meets the same problem, and fails the test with it.
            LoggerFactory.getLogger(ClusterPreloader.class).debug("classes were not preloaded", e);
        }
    }
}
