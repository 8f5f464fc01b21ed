package dev.hypha.blobs.internal.kept;

import dev.hypha.blobs.internal.transfer.Draft;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Thresholds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the elements of buckets, and appends them to their file in runs. Used by one thread.
public final class BucketWriter implements AutoCloseable {
    /// A reader needs a whole block in memory.
    private static final int BLOCK_BYTES = Thresholds.of(256 << 10, 100);

    private static final int RUN_BYTES = 4 << 20;

    /// What a waiting element takes beside its content.
    private static final int ELEMENT_BYTES = 32;

    private final ValueStore store;
    private final ValueCodec codec;
    private final Runnable checkCancelled;
    private final ValueHasher keys;
    private final ValueHasher elements;
    private final ValueDisk.Draft file;
    private final WireWriter out;
    private final List<List<@Nullable Object>> buckets;
    private final int[] blockBytes;
    private long runBytes;
    private long checksum;

    /// The file when it is complete.
    public record Written(long bytes, long checksum) {}

    /// @param checkCancelled runs now and then, as a long input may never block
    public BucketWriter(ValueStore store, ValueCodec codec, int count, Runnable checkCancelled) {
        this.checkCancelled = checkCancelled;
        this.store = store;
        this.codec = codec;
        keys = ValueHasher.ofKeys(codec);
        elements = ValueHasher.ofValues(codec);
        out = new WireWriter(codec, ByteBuffer.allocate(BLOCK_BYTES));
        buckets = Stream.<List<@Nullable Object>>generate(ArrayList::new)
                .limit(count)
                .toList();
        blockBytes = new int[count];
        file = store.disk.new Draft();
    }

    /// The bucket of a key.
    public int bucketOf(@Nullable Object key) {
        return (int) Math.unsignedMultiplyHigh(keys.hash(key), buckets.size());
    }

    /// Takes the element as it is now.
    public void add(int bucket, @Nullable Object element) {
        checksum += ValueHasher.mix(elements.hash(element) + bucket); // a sum, because the order does not count
        buckets.get(bucket).add(element instanceof String ? element : codec.copy(element));
        long bytes = ELEMENT_BYTES + (element instanceof String text ? text.length() : ObjectSizes.estimate(element));
        runBytes += bytes;
        if (blockBytes[bucket] + bytes >= BLOCK_BYTES || runBytes >= RUN_BYTES) {
            checkCancelled.run();
            writeRun();
        } else {
            blockBytes[bucket] += (int) bytes;
        }
    }

    private void writeRun() {
        BucketFile.writeRun(buckets, out);
        file.append(out.buffer().array(), 0, out.buffer().position());
        buckets.forEach(List::clear);
        Arrays.fill(blockBytes, 0);
        runBytes = 0;
    }

    /// Adds the file to the store.
    public Written finish(String id) {
        if (runBytes > 0) {
            writeRun();
        }
        ValueDisk.ValueFile complete = file.finish();
        store.add(id, complete);
        return new Written(complete.bytes(), checksum);
    }

    @Override
    public void close() {
        file.close();
    }
}
