package dev.hypha.blobs.internal;

import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.spi.internal.NodeLog;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A shared file in memory. When the copy is dropped and the last call that has read it has ended, it becomes one of
/// the [ClosedFiles]. Thread safe.
final class MappedFile {
    /// Windows can neither delete nor replace a mapped file, so there the mapping of calls cannot wait for a
    /// collection.
    private static final boolean UNMAPS_AT_ONCE = File.separatorChar == '\\';

    private final Path file;
    private final Runnable releasing = this::release;

    /// The copy, and the calls.
    private int holders = 1;

    /// Null without holders.
    private @Nullable Mapping forCalls;

    private @Nullable Mapping forOthers;

    record Mapping(Arena arena, MemorySegment segment) {
        static Mapping of(Path file, Arena arena) throws IOException {
            try (FileChannel channel = FileChannel.open(file)) {
                return new Mapping(arena, channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena));
            }
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // the arena is closed when its last holder has gone
    MappedFile(Path file) throws IOException {
        this.file = file;
        this.forCalls = Mapping.of(file, UNMAPS_AT_ONCE ? Arena.ofShared() : Arena.ofAuto());
    }

    /// Nothing tells when a thread outside a call is done, so its mapping always waits for the collector.
    synchronized MemorySegment get(CallHost calls) throws IOException {
        if (forCalls == null) {
            throw new NoSuchFileException(file.toString());
        } else if (TaskContext.isBound() || !UNMAPS_AT_ONCE) {
            holders += calls.whenCallEnds(releasing) ? 1 : 0;
            return forCalls.segment;
        } else if (forOthers == null) {
            forOthers = Mapping.of(file, Arena.ofAuto());
        }
        return forOthers.segment;
    }

    synchronized void release() {
        if (--holders > 0 || forCalls == null) {
            return;
        }
        try {
            if (UNMAPS_AT_ONCE) {
                forCalls.arena.close();
            } else {
                ClosedFiles.add(forCalls.segment);
            }
        } catch (IllegalStateException e) {
            NodeLog.of(MappedFile.class)
                    .warn("HYP-SHARE-002 {} keeps its room, because native code still reads it after its call", file);
        }
        forCalls = null;
    }
}
