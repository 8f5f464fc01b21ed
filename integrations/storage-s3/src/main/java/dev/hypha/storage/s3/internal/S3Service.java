package dev.hypha.storage.s3.internal;

import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;

/// Provides the metric of requests. It holds nothing, because the client belongs to the process.
public final class S3Service implements NodeService.Provider, NodeService {
    /// For [java.util.ServiceLoader].
    public S3Service() {}

    @Override
    public String name() {
        return S3Library.SECTION;
    }

    @Override
    public NodeService start(NodeServices node) {
        node.metrics().provideEach(S3Library.REQUESTS.name(), RequestCounter.OF_PROCESS::counts);
        return this;
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {}
}
