package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.files.FileService;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.LocalDisk;
import java.util.Optional;

/// Starts the [FileService] of a node with the keys of the section `blobs`, when a call first has a file.
public final class FileServiceProvider implements NodeService.Provider {
    /// For [java.util.ServiceLoader].
    public FileServiceProvider() {}

    @Override
    public String name() {
        return FileCarrier.SERVICE;
    }

    @Override
    public NodeService start(NodeServices services) {
        NodeBridge node = NodeBridge.of(services.runtime());
        FileService service = new FileService(
                node.runtime().self(),
                LocalDisk.folder(node.settings(), BlobsLibrary.FOLDER),
                Optional.ofNullable(node.settings().get(BlobsLibrary.FILE_BYTES.text()))
                        .map(Long::parseLong)
                        .orElse(Long.MAX_VALUE),
                BlobsLibrary.commonPlacesIn(node.settings()));
        node.metrics().provide(BlobsLibrary.FILES_RECEIVED.name(), service::received);
        return service;
    }
}
