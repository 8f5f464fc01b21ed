package dev.hypha.stream.internal.state;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.internal.state.Checkpoint.Chunk;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Packs blocks of bytes into the chunks of a checkpoint. A block is never divided, so each chunk can be read alone.
public final class ChunkWriter {
    /// The size at which writers should end a block.
    public static final int BLOCK_BYTES = Thresholds.of(1 << 17, 64);

    private final Archive archive;
    private final long number;
    private final String prefix;
    private final Consumer<Runnable> attempts;
    private final List<byte[]> blocks = new ArrayList<>();
    private final List<Chunk> written = new ArrayList<>();
    private int bytes;
    private int parts;

    /// Begins one worker's share.
    ///
    /// @param prefix unique among all workers that the job ever has
    /// @param attempts performs each write, and may repeat it
    public ChunkWriter(Archive archive, long number, String prefix, Consumer<Runnable> attempts) {
        this.attempts = attempts;
        this.archive = archive;
        this.number = number;
        this.prefix = prefix;
    }

    public void add(byte[] block) {
        if (bytes + block.length > CheckpointCatalog.CHUNK_BYTES) {
            store();
        }
        blocks.add(block);
        bytes += block.length;
    }

    private void store() {
        if (bytes > 0) {
            Chunk chunk = new Chunk(number, prefix + "-" + parts++, bytes);
            // Outside the heap: large arrays start collections, and the file store would copy them again.
            try (Arena arena = bytes > BLOCK_BYTES ? Arena.ofShared() : null) {
                ByteBuffer content =
                        arena == null ? ByteBuffer.allocate(bytes) : CheckpointCatalog.newChunk(arena, bytes);
                blocks.forEach(content::put);
                attempts.accept(() -> archive.store()
                        .save(archive.key(chunk), content.duplicate().flip()));
            }
            written.add(chunk);
        }
        blocks.clear();
        bytes = 0;
    }

    /// Stores some last blocks, and returns the chunks since the previous call.
    public List<Chunk> finish(List<byte[]> last) {
        last.forEach(this::add);
        store();
        List<Chunk> chunks = List.copyOf(written);
        written.clear();
        return chunks;
    }
}
