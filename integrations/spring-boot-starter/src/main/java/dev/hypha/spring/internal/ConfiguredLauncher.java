package dev.hypha.spring.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.cluster.ConfiguredRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spring.HyphaCustomizer;
import dev.hypha.spring.HyphaRuntime;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/// Starts the runtime that the properties describe.
public record ConfiguredLauncher(
        HyphaSettings settings, NodeBeans beans, StartHold hold, ObjectProvider<HyphaCustomizer> customizers)
        implements NodeLauncher {
    @Override
    public DistributedRuntime launch() {
        beans.checkProcessed();
        if (Launcher.current().isPresent()) {
            LoggerFactory.getLogger(HyphaRuntime.class)
                    .warn(
                            "the injected runtime does not use the workers of hypha run, which have no beans; if your"
                                    + " functions need none, declare @Bean DistributedRuntime runtime() { return DistributedRuntime.open(); }");
        }
        boolean held = hold.isHolding() && !settings.config().identity().client();
        DistributedRuntime runtime =
                ConfiguredRuntime.start(settings.config(), this::local, node -> cluster(node, held));
        if (held && runtime instanceof ClusterRuntime node) {
            hold.release(node);
        }
        return runtime;
    }

    private void local(LocalRuntimeBuilder runtime) {
        beans.addTo(runtime);
        customizers.orderedStream().forEach(each -> each.customizeLocal(runtime));
    }

    private void cluster(ClusterRuntimeBuilder node, boolean held) {
        if (held) {
            node.holdCalls().listener(hold.listener());
        }
        beans.addTo(node, !settings.config().identity().client());
        if (!settings.failFast()) {
            node.connectInBackground();
        }
        customizers.orderedStream().forEach(each -> each.customize(node));
    }
}
