package dev.hypha.blobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.Shared;
import dev.hypha.spi.SharedValues;
import java.util.concurrent.CancellationException;

/// Leads from [Shared#get] to the values of a node.
public final class NodeValues extends SharedValues {
    /// For [java.util.ServiceLoader].
    public NodeValues() {}

    @Override
    public <T> T get(DistributedRuntime runtime, Shared<T> shared) {
        try {
            return BlobService.of(runtime).values().get(shared);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted while it waited for a shared value");
        }
    }

    @Override
    public String contentOf(Shared<?> shared) {
        return ValueKey.parse(shared.key()).digest();
    }
}
