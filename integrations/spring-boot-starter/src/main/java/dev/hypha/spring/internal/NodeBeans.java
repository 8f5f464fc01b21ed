package dev.hypha.spring.internal;

import dev.hypha.ContextPropagator;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/// The beans that a node uses: listeners, setups, propagators, and the objects of functions. It looks them up when the
/// node starts,
/// so they may depend on the runtime.
public final class NodeBeans {
    private final ConfigurableListableBeanFactory beans;
    /// Searched once, also for the several nodes of a test.
    private final SingletonSupplier<List<FunctionBean<?>>> functionBeans;

    /// Looks nothing up yet.
    public NodeBeans(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.functionBeans = SingletonSupplier.of(new BeanSearch(beans)::all);
    }

    /// Refuses an application whose functions the annotation processor has not seen.
    public void checkProcessed() {
        ProcessorCheck.run(beans);
    }

    /// Gives the beans to a node of a cluster.
    public void addTo(ClusterRuntimeBuilder node, boolean runsCalls) {
        all(RuntimeListener.class).forEach(node::listener);
        all(ContextPropagator.class).forEach(node::propagating);
        all(NodeBinding.class).forEach(each -> each.addTo(node));
        if (runsCalls) {
            all(NodeSetup.class).forEach(node::setup);
            functionBeans.obtain().forEach(each -> each.bindTo(node));
            node.bind(FunctionInterceptor.class, new BeanInterceptor(functionBeans.obtain()));
            keepLinesOfTasks();
        }
    }

    /// Gives the beans to all nodes of a local runtime.
    public void addTo(LocalRuntimeBuilder runtime) {
        all(RuntimeListener.class).forEach(runtime::listener);
        all(ContextPropagator.class).forEach(runtime::propagating);
        all(NodeBinding.class).forEach(each -> each.addTo(runtime));
        all(NodeSetup.class).forEach(runtime::setup);
        functionBeans.obtain().forEach(each -> each.bindTo(runtime));
        runtime.bind(FunctionInterceptor.class, new BeanInterceptor(functionBeans.obtain()));
        keepLinesOfTasks();
    }

    private static void keepLinesOfTasks() {
        if (ClassUtils.isPresent("ch.qos.logback.classic.LoggerContext", NodeBeans.class.getClassLoader())) {
            LogbackTaskLog.install();
        }
    }

    private <T> Stream<T> all(Class<T> type) {
        return beans.getBeanProvider(type).orderedStream();
    }
}
