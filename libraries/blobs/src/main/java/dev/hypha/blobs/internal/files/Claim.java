package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.FileReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// One call's hold on files of the [InputStore].
final class Claim {
    final CalleeFiles source;
    final long task;
    final Set<FileReference> files;

    /// Whether it must not wait for room.
    final boolean isUrgent;

    /// With the bytes that travel for it alone.
    final CompletableFuture<Long> admission = new CompletableFuture<>();

    final CompletableFuture<Map<FileReference, StoredTree>> arrival = new CompletableFuture<>();

    // Only for the thread of the store.
    final List<InputCopy> copies = new ArrayList<>();
    int missing;
    long releasedNanos;

    Claim(CalleeFiles source, long task, Set<FileReference> files, boolean isUrgent) {
        this.source = source;
        this.task = task;
        this.files = files;
        this.isUrgent = isUrgent;
    }

    boolean wants(InputCopy copy) {
        return copy.id.source().equals(source) && files.contains(copy.id.file());
    }

    long bytes() {
        return files.stream().mapToLong(FileReference::bytes).sum();
    }

    /// Its files, for messages.
    String describe() {
        String first = files.iterator().next().name();
        return files.size() == 1 ? first : first + " with " + (files.size() - 1) + " more";
    }
}
