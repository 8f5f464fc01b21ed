package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.kept.PipelineService;
import dev.hypha.blobs.internal.kept.ValueDisk;
import dev.hypha.blobs.internal.kept.ValueStore;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.LocalDisk;
import java.util.Optional;

/// Starts the [PipelineService] of a node with the keys of the section `blobs`.
public final class PipelineServiceProvider implements NodeService.Provider {
    /// For [java.util.ServiceLoader].
    public PipelineServiceProvider() {}

    @Override
    public String name() {
        return PipelineService.NAME;
    }

    @Override
    public NodeService start(NodeServices services) {
        NodeBridge node = NodeBridge.of(services.runtime());
        ValueDisk disk = new ValueDisk(
                node.runtime().self().id(),
                LocalDisk.folder(node.settings(), BlobsLibrary.FOLDER),
                size(node, BlobsLibrary.PIPELINE_DISK_BYTES).orElse(Long.MAX_VALUE));
        long halfOfHeap = Runtime.getRuntime().maxMemory() / 2 / node.group().size();
        ValueStore store = new ValueStore(
                disk,
                size(node, BlobsLibrary.PIPELINE_HEAP_BYTES).orElse(halfOfHeap),
                Durations.parse(
                        node.settings().getOrDefault(BlobsLibrary.GRACE.text(), BlobsLibrary.GRACE.defaultText())));
        PipelineService service = new PipelineService(node, store);
        node.metrics().provide(BlobsLibrary.PIPELINE_HEAP.name(), store::heapBytes);
        node.metrics().provide(BlobsLibrary.PIPELINE_DISK.name(), disk::usedBytes);
        node.metrics().provide(BlobsLibrary.PIPELINE_RECEIVED.name(), service::receivedBytes);
        return service;
    }

    private static Optional<Long> size(NodeBridge node, DeclaredKey key) {
        return Optional.ofNullable(node.settings().get(key.text())).map(Long::parseLong);
    }
}
