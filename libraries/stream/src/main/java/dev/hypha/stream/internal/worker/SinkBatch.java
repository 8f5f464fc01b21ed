package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.ChunkWriter;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/// Results that a sink receives together.
final class SinkBatch {
    final String lane;

    /// The checkpoint that must be committed first, or 0 if the results are delivered at least once.
    final long number;

    final long count;
    final long bytes;
    private final List<byte[]> blocks;

    /// The places of the results that the sink has refused. Only the publisher's task uses them.
    private final Set<Long> leftOut = new HashSet<>();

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

    void leaveOut(List<Long> places) {
        leftOut.addAll(places);
    }

    Cursor cursor(Codec codec, WorkerContext context) {
        return new Cursor(codec, context);
    }

    /// Reads the results that are not left out.
    final class Cursor implements Iterator<Object> {
        private final Codec codec;
        private final WorkerContext context;
        private final Iterator<byte[]> rest = blocks.iterator();
        private ByteReader in = new ByteReader(new byte[0]);
        private long next;
        private long place;

        private Cursor(Codec codec, WorkerContext context) {
            this.codec = codec;
            this.context = context;
        }

        /// The place of the last result among all of the batch.
        long place() {
            return place;
        }

        private boolean hasBytes() {
            while (!in.hasMore() && rest.hasNext()) {
                in = context.reader(rest.next());
            }
            return in.hasMore();
        }

        @Override
        public boolean hasNext() {
            for (; hasBytes() && !leftOut.isEmpty() && leftOut.contains(next); next++) {
                codec.read(in);
            }
            return in.hasMore();
        }

        @Override
        public Object next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            place = next++;
            return codec.read(in);
        }
    }
}
