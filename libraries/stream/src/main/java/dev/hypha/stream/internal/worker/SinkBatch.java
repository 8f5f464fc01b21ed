package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.ChunkWriter;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// Results that a sink receives together.
final class SinkBatch {
    final String lane;

    /// The checkpoint that must be committed first, or 0 if the results are delivered at least once.
    final long number;

    final long count;
    final long bytes;
    private final List<byte[]> blocks;
    private volatile List<Checkpoint.Chunk> chunks = List.of();

    SinkBatch(String lane, long number, long count, List<byte[]> blocks) {
        this.lane = lane;
        this.number = number;
        this.count = count;
        this.blocks = List.copyOf(blocks);
        this.bytes = blocks.stream().mapToLong(block -> block.length).sum();
    }

    /// Stores the results, unless an earlier checkpoint has.
    Checkpoint.Unpublished store(String output, ChunkWriter writer) {
        if (chunks.isEmpty()) {
            chunks = writer.finish(blocks);
        }
        return new Checkpoint.Unpublished(output, lane, number, count, chunks);
    }

    Iterable<Object> results(Codec codec, WorkerContext context) {
        return () -> new Iterator<>() {
            private final Iterator<byte[]> rest = blocks.iterator();
            private ByteReader in = new ByteReader(new byte[0]);

            @Override
            public boolean hasNext() {
                while (!in.hasMore() && rest.hasNext()) {
                    in = context.reader(rest.next());
                }
                return in.hasMore();
            }

            @Override
            public Object next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return codec.read(in);
            }
        };
    }
}
