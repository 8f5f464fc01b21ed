package dev.hypha.spring.test;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.WorkflowCheck;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spring.internal.DurableLauncher;
import dev.hypha.spring.internal.HyphaSettings;
import dev.hypha.spring.internal.NodeBeans;
import dev.hypha.spring.internal.NodeLauncher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.annotation.Bean;

/// The beans of [AutoConfigureWorkflowCheck]. It ignores addresses, certificates, stores and customizers, so that a
/// replay never reaches the cluster or the durable calls that the application is configured for.
final class WorkflowCheckBeans {
    /// Not a runtime itself, because a bean of that type would replace the starter's.
    record CheckedNode(LocalRuntime runtime) implements AutoCloseable {
        @Override
        public void close() {
            runtime.close();
        }
    }

    /// A `Durable` of the application itself would run the calls of its real store.
    @Bean
    static BeanFactoryPostProcessor hyphaWorkflowCheckGuard() {
        return beans -> {
            StartersRuntime.require(beans, AutoConfigureWorkflowCheck.class);
            List<String> durables = List.of(beans.getBeanNamesForType(Durable.class, true, false));
            if (durables.size() > 1) {
                throw new IllegalStateException(
                        "@AutoConfigureWorkflowCheck needs the starter's Durable alone, but this" + " context has "
                                + durables + ". Leave your own out of this test, for example with @Profile");
            }
        };
    }

    @Bean
    CheckedNode hyphaCheckedNode(HyphaSettings settings, NodeBeans beans) {
        beans.checkProcessed();
        ClusterConfig config = settings.config();
        LocalRuntimeBuilder builder = LocalRuntime.builder().options(config.options());
        builder.node("check", node -> {
            config.identity().labels().forEach(node::label);
            config.identity().resources().forEach(node::resource);
        });
        config.settings().forEach(builder::setting);
        if (config.nodeSetups()) {
            builder.setupsOnClassPath();
        }
        beans.addTo(builder);
        return new CheckedNode(builder.start());
    }

    @Bean
    WorkflowCheck hyphaWorkflowCheck(CheckedNode node, HyphaSettings settings, ObjectProvider<DurableOptions> options) {
        Map<String, String> keys = new HashMap<>(settings.config().observation().settings());
        options.ifAvailable(own -> keys.putAll(own.settings()));
        return WorkflowCheck.start(node.runtime(), lenient -> asStrictAs(keys, lenient));
    }

    private static DurableOptions asStrictAs(Map<String, String> keys, DurableOptions plain) {
        DurableOptions options = isSet(keys, "durable.strict-signals") ? plain.strictSignals() : plain;
        options = isSet(keys, "durable.lenient-replay") ? options.lenientReplay() : options;
        return isSet(keys, "durable.strict-replay") ? options.strictReplay() : options;
    }

    private static boolean isSet(Map<String, String> keys, String flag) {
        return Boolean.parseBoolean(keys.get(flag));
    }

    @Bean
    NodeLauncher hyphaCheckLauncher(ObjectProvider<CheckedNode> node) {
        return () -> node.getObject().runtime();
    }

    @Bean
    DurableLauncher hyphaCheckDurableLauncher(ObjectProvider<CheckedNode> node, ObjectProvider<WorkflowCheck> check) {
        return () -> {
            var _ = check.getObject(); // it gives the node its store
            return Durable.of(node.getObject().runtime());
        };
    }
}
