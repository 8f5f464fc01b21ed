package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/// The beans that a node uses: listeners, setups, and the objects of functions. It looks them up when the node starts,
/// so they may depend on the runtime.
public final class NodeBeans {
    private final ConfigurableListableBeanFactory beans;

    /// Looks nothing up yet.
    public NodeBeans(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /// Refuses an application whose functions the annotation processor has not seen.
    public void checkProcessed() {
        ProcessorCheck.run(beans);
    }

    /// Gives the beans to a node of a cluster.
    public void addTo(ClusterRuntimeBuilder node, boolean runsCalls) {
        all(RuntimeListener.class).forEach(node::listener);
        if (runsCalls) {
            all(NodeSetup.class).forEach(node::setup);
            FunctionBean.all(beans).forEach(each -> each.bindTo(node));
        }
    }

    void addTo(LocalRuntimeBuilder runtime) {
        all(RuntimeListener.class).forEach(runtime::listener);
        all(NodeSetup.class).forEach(runtime::setup);
        FunctionBean.all(beans).forEach(each -> each.bindTo(runtime));
    }

    private <T> Stream<T> all(Class<T> type) {
        return beans.getBeanProvider(type).orderedStream();
    }
}
