package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.FileReference;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// A node's copy of one argument, which its calls share. Only for the thread of the [InputStore].
final class InputCopy {
    /// A peer can name only its own files.
    record Id(CalleeFiles source, FileReference file) {}

    final Id id;
    final SequencedSet<Claim> holders = new LinkedHashSet<>();

    /// Ends its transfer.
    Runnable stopping = () -> {};

    // Null until it has arrived.
    @Nullable
    Path folder;

    @Nullable
    StoredTree tree;

    InputCopy(Id id) {
        this.id = id;
    }

    boolean isDamaged() {
        return tree != null && tree.isDamaged();
    }
}
