package dev.hypha.blobs.internal.kept;

import dev.hypha.spi.ValueCodec;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// One value on a worker: an object, its encoded form in a file, or both; or a file of buckets. Its monitor guards the
/// change from one form to the other.
final class StoredValue {
    final String id;

    /// The codec that knows the classes of the object. A unit has classes of its own.
    volatile @Nullable ValueCodec codec;

    volatile @Nullable Object object;
    volatile ValueDisk.@Nullable ValueFile file;

    /// An estimate of the heap that the object takes.
    volatile long heapBytes;

    /// Empty while the function that has made it runs.
    volatile OptionalLong endsAtNanos = OptionalLong.empty();

    boolean isDropped;

    StoredValue(String id) {
        this.id = id;
    }
}
