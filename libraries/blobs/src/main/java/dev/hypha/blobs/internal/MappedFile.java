package dev.hypha.blobs.internal;

import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A shared file in memory. A deleted file keeps its room while it is mapped, so the mapping of calls ends when the
/// copy is dropped and the last of them has ended. Thread safe.
final class MappedFile {
    private final Path file;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment forCalls;
    private final Runnable releasing = this::release;

    /// The copy, and the calls.
    private int holders = 1;

    private @Nullable MemorySegment forOthers;

    MappedFile(Path file) throws IOException {
        this.file = file;
        this.forCalls = map(file, arena);
    }

    private static MemorySegment map(Path file, Arena arena) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        }
    }

    /// Nothing tells when a thread outside a call is done, so its mapping waits for the collector.
    synchronized MemorySegment get(CallHost calls) throws IOException {
        if (holders == 0) {
            throw new NoSuchFileException(file.toString());
        } else if (TaskContext.isBound()) {
            holders += calls.whenCallEnds(releasing) ? 1 : 0;
            return forCalls;
        } else if (forOthers == null) {
            forOthers = map(file, Arena.ofAuto());
        }
        return forOthers;
    }

    synchronized void release() {
        try {
            if (--holders == 0) {
                arena.close();
            }
        } catch (IllegalStateException e) {
            NodeLog.of(MappedFile.class)
                    .warn("HYP-SHARE-002 {} keeps its room, because native code still reads it after its call", file);
        }
    }
}
