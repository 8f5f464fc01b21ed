package dev.hypha.wasm.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.wasm.HostFunctions;
import java.util.concurrent.atomic.LongAdder;

/// What the modules of one node share.
public final class WasmService implements NodeService {
    final GuestThreads threads;
    final long memoryBytes;
    final HostFunctions hostFunctions;
    final LongAdder fuel = new LongAdder();

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return WasmLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new WasmService(NodeBridge.of(node.runtime()));
        }
    }

    private WasmService(NodeBridge node) {
        int count = (int) setting(node, WasmLibrary.THREADS);
        long processors = node.nodesWithAmounts().stream()
                .filter(NodeInfo::local)
                .mapToLong(self -> self.resource(NeedResources.PROCESSORS))
                .sum();
        threads = new GuestThreads(
                count == 0 ? Math.clamp(processors, 1, Runtime.getRuntime().availableProcessors()) : count);
        memoryBytes = setting(node, WasmLibrary.MEMORY_BYTES);
        hostFunctions = node.units().bound(HostFunctions.class).orElse(HostFunctions.NONE);
        node.metrics().provide(WasmLibrary.RUNNING.name(), threads::running);
        node.metrics().provide(WasmLibrary.WAITING.name(), threads::waiting);
        node.metrics().provide(WasmLibrary.FUEL.name(), fuel::sum);
    }

    private static long setting(NodeBridge node, DeclaredKey key) {
        return Long.parseLong(node.settings().getOrDefault(key.text(), key.defaultText()));
    }

    static WasmService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(WasmLibrary.SECTION, WasmService.class);
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {
        threads.close();
    }
}
