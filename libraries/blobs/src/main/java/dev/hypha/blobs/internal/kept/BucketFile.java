package dev.hypha.blobs.internal.kept;

import dev.hypha.spi.WireWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The file with the buckets of one call. It is a series of runs, so that neither its writer nor its worker needs
/// memory for an index.
///
/// A run begins with its length and with one offset more than there are buckets, counted from its start. Between two
/// offsets lies nothing, or one of the [BucketBlocks] and its CRC-32C. All these numbers have four bytes, the lowest
/// first.
final class BucketFile {
    private BucketFile() {}

    /// Encodes a run.
    static void writeRun(List<List<@Nullable Object>> buckets, WireWriter out) {
        int header = Integer.BYTES * (buckets.size() + 2);
        out.buffer().clear();
        out.ensure(header);
        out.buffer().position(header);
        for (int number = 0; number < buckets.size(); number++) {
            int start = out.buffer().position();
            out.buffer().putInt(Integer.BYTES * (number + 1), start);
            if (!buckets.get(number).isEmpty()) {
                BucketBlocks.write(buckets.get(number), out);
                out.writeInt(checksum(out.buffer().array(), start, out.buffer().position() - start));
            }
        }
        int end = out.buffer().position();
        out.buffer().putInt(0, end).putInt(header - Integer.BYTES, end);
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /// Where the block of one bucket lies in a run.
    ///
    /// @param bytes without its checksum; 0 if the bucket has nothing there
    record Block(long offset, int bytes, long nextRun) {
        /// Reads it to the position of a buffer, which needs room for the checksum too.
        ///
        /// @throws IOException also if it is damaged
        @SuppressWarnings("ByteBufferBackingArray") // a WireWriter has allocated it
        void readTo(ByteBuffer target, RandomAccessFile file) throws IOException {
            int start = target.position();
            file.seek(offset);
            file.readFully(target.array(), start, bytes + Integer.BYTES);
            if (target.getInt(start + bytes) != checksum(target.array(), start, bytes)) {
                throw new IOException("a block has another checksum");
            }
            target.position(start + bytes);
        }
    }

    /// @param run the offset of a run
    /// @param fileBytes the length with which the file was written
    /// @throws IOException also if the run is damaged
    static Block find(RandomAccessFile file, long run, int bucket, long fileBytes) throws IOException {
        ByteBuffer lengthAndHeader = twoNumbers(file, run);
        int length = lengthAndHeader.getInt();
        int header = lengthAndHeader.getInt();
        if (bucket < 0 || bucket >= header / Integer.BYTES - 2) {
            if (header < 3 * Integer.BYTES) {
                throw new IOException("a run has no buckets");
            }
            throw new IllegalArgumentException(
                    "HYP-PIPE-005 there is no bucket " + bucket + "; take buckets only from a pipeline");
        }
        ByteBuffer offsets = twoNumbers(file, run + Integer.BYTES * (bucket + 1L));
        int start = offsets.getInt();
        int end = offsets.getInt();
        if (start < header
                || end > length
                || length > fileBytes - run
                || (end != start && end <= start + Integer.BYTES)) {
            throw new IOException("a run has wrong offsets");
        }
        return new Block(run + start, Math.max(0, end - start - Integer.BYTES), run + length);
    }

    private static ByteBuffer twoNumbers(RandomAccessFile file, long offset) throws IOException {
        byte[] bytes = new byte[2 * Integer.BYTES];
        file.seek(offset);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
