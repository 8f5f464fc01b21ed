package dev.hypha.blobs.internal.kept;

import dev.hypha.NodeId;
import dev.hypha.blobs.internal.kept.BucketSources.Source;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.Thresholds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads one bucket: the elements of the first call that has written it, then those of the second, and so on. So the
/// order does not depend on where the files lie. Used by one thread at a time.
public final class BucketReader implements Iterator<@Nullable Object> {
    /// For the pieces of all workers together.
    private static final int HELD_BYTES = 8 << 20;

    private static final int PIECE_BYTES_MIN = 32 << 10;
    private static final int PIECE_BYTES_MAX = Thresholds.of(Pieces.BYTES, 300);
    private static final int SOURCES_AHEAD = 4;

    private final PipelineService service;
    private final ValueCodec codec;
    private final int bucket;
    private final Consumer<MissingInput> failing;
    private final int pieceBytes;

    /// One entry for each source.
    private final List<Series> order = new ArrayList<>();

    private int source;
    private Iterator<?> elements = Collections.emptyIterator();

    /// @param failing gets the exception before it is thrown
    public BucketReader(
            PipelineService service,
            ValueCodec codec,
            BucketSources sources,
            int bucket,
            Consumer<MissingInput> failing) {
        this.service = service;
        this.codec = codec;
        this.bucket = bucket;
        this.failing = failing;
        Map<NodeId, Series> byHolder = new HashMap<>();
        for (Source each : sources.sources()) {
            order.add(byHolder.computeIfAbsent(each.holder(), Series::new));
            order.getLast().ids.add(each.id());
        }
        pieceBytes = Math.min(Math.max(HELD_BYTES / byHolder.size(), PIECE_BYTES_MIN), PIECE_BYTES_MAX);
    }

    @Override
    public boolean hasNext() {
        while (!elements.hasNext() && source < order.size()) {
            try {
                Optional<ByteBuffer> block = nextBlock();
                if (block.isPresent()) {
                    elements = BucketBlocks.read(block.get(), codec).iterator();
                } else {
                    source++;
                }
            } catch (MissingInput e) {
                failing.accept(e);
                throw e;
            }
        }
        return elements.hasNext();
    }

    @Override
    public @Nullable Object next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the bucket has no further element");
        }
        return elements.next();
    }

    private Optional<ByteBuffer> nextBlock() {
        for (Series ahead : order.subList(source, Math.min(order.size(), source + SOURCES_AHEAD))) {
            if (!ahead.hasBlocks()) {
                ahead.request();
            }
        }
        return order.get(source).next();
    }

    /// The files of one worker, which come in one series of pieces.
    private final class Series {
        private final NodeId holder;
        private final List<String> ids = new ArrayList<>();
        private int completed;
        private long offset;
        private @Nullable BucketPiece piece;
        private ValueTransfer.@Nullable Answer requested;

        Series(NodeId holder) {
            this.holder = holder;
        }

        boolean hasBlocks() {
            return piece != null && piece.hasNext();
        }

        void request() {
            if (requested == null && completed < ids.size() && !service.isSelf(holder)) {
                requested = service.transfer.ask(
                        holder, PipelineFunctionsCalls.readBucket(String.join("", rest()), bucket, offset, pieceBytes));
            }
        }

        private List<String> rest() {
            return ids.subList(completed, ids.size());
        }

        Optional<ByteBuffer> next() {
            BucketPiece current = piece;
            if (current == null || !current.hasNext()) {
                current = new BucketPiece(
                        requested == null
                                ? BucketPiece.read(service.store, codec, rest(), bucket, offset, pieceBytes)
                                : requested.await());
                if (current.lacksFile()) {
                    throw service.transfer.gone("buckets", holder);
                }
                piece = current;
                completed += current.completedFiles;
                offset = current.nextOffset;
                requested = null;
                request();
            }
            return current.next();
        }
    }
}
