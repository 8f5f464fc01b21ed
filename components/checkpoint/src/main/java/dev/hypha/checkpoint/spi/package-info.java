/// The interfaces for authors of stores: [SealedStore] adds checksums to plain storage, and [CheckpointStoreProvider]
/// opens the store by its name in a configuration.
@NullMarked
package dev.hypha.checkpoint.spi;

import org.jspecify.annotations.NullMarked;
