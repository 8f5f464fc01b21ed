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
            throw interrupted();
        }
    }

    @Override
    public <T, D, E extends Exception> D derive(
            DistributedRuntime runtime,
            Shared<T> shared,
            Class<D> type,
            Shared.Derivation<? super T, ? extends D, E> derivation)
            throws E {
        DerivedObjects objects;
        try {
            objects = BlobService.of(runtime).values().derivedFrom(shared);
        } catch (InterruptedException e) {
            throw interrupted();
        }
        return objects.get(type, () -> derivation.build(get(runtime, shared)));
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("the thread was interrupted while it waited for a shared value");
    }

    @Override
    public String contentOf(Shared<?> shared) {
        return ValueKey.parse(shared.key()).digest();
    }
}
