package dev.hypha.spring.test;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.spring.internal.HyphaSettings;
import dev.hypha.spring.internal.NodeBeans;
import dev.hypha.spring.internal.NodeLauncher;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.TestCluster;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/// The beans of [AutoConfigureTestCluster]. It ignores addresses, certificates, stores and customizers, so that a test
/// never joins the cluster that the application is configured for.
final class TestClusterBeans {
    @Bean
    static BeanFactoryPostProcessor hyphaTestClusterGuard() {
        return beans -> StartersRuntime.require(beans, AutoConfigureTestCluster.class);
    }

    @Bean
    TestCluster hyphaTestCluster(
            Environment environment, HyphaSettings settings, NodeBeans beans, ObjectProvider<ClusterSetup> setups) {
        beans.checkProcessed();
        int nodes = environment.getRequiredProperty("hypha.test.nodes", Integer.class);
        long seed = environment.getProperty("hypha.test.seed", Long.class, 1L);
        return TestCluster.start(nodes, ClusterTransport.TCP, seed, (name, node) -> {
            boolean worker = !name.equals(TestCluster.CLIENT);
            node.options(settings.config().options());
            if (worker) {
                describe(node, settings.config());
            }
            beans.addTo(node, worker);
            setups.orderedStream().forEach(each -> each.configure(name, node));
        });
    }

    private static void describe(ClusterRuntimeBuilder worker, ClusterConfig config) {
        config.identity().labels().forEach(worker::label);
        config.identity().taints().forEach(worker::taint);
        config.identity().resources().forEach(worker::resource);
        config.settings().forEach(worker::setting);
        worker.slowStart(config.slowStart());
        if (config.nodeSetups()) {
            worker.setupsOnClassPath();
        }
    }

    @Bean
    Faults hyphaFaults(TestCluster cluster) {
        return cluster.faults();
    }

    @Bean
    NodeLauncher hyphaTestLauncher(ObjectProvider<TestCluster> cluster) {
        return () -> cluster.getObject().client();
    }
}
