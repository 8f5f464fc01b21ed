package dev.hypha.blobs.internal.kept;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The blocks of one bucket from a series of files on one worker, as far as they fit into one answer.
///
/// It begins with the number of files that it completes, which is -1 if one is missing, and with the offset at which
/// the next piece goes on in the following file. Each block follows its length, and the length 0 ends a file.
final class BucketPiece {
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;
    private static final int MISSING = -1;

    private final ByteBuffer content;
    final int completedFiles;
    final long nextOffset;

    BucketPiece(byte[] bytes) {
        content = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        completedFiles = content.getInt();
        nextOffset = content.getLong();
    }

    boolean lacksFile() {
        return completedFiles == MISSING;
    }

    boolean hasNext() {
        return content.hasRemaining();
    }

    /// The next block; empty at the end of a file.
    Optional<ByteBuffer> next() {
        int length = content.getInt();
        ByteBuffer block = content.slice(content.position(), length);
        content.position(content.position() + length);
        return length == 0 ? Optional.empty() : Optional.of(block);
    }

    /// Reads a piece from the files of this worker.
    ///
    /// @param offset where to begin in the first file
    /// @param bytesMax only a first block may be larger
    static byte[] read(ValueStore store, ValueCodec codec, List<String> ids, int bucket, long offset, int bytesMax) {
        WireWriter out = new WireWriter(codec, ByteBuffer.allocate(HEADER_BYTES + Math.min(bytesMax, 1 << 16)));
        out.buffer().position(HEADER_BYTES);
        int completed = 0;
        long next = offset;
        for (String id : ids) {
            ValueDisk.@Nullable ValueFile file = store.fileOf(id).orElse(null);
            if (file == null) {
                return finish(out, MISSING, 0);
            }
            try {
                next = addBlocks(file, bucket, next, bytesMax, out);
            } catch (IOException e) {
                store.dropDamaged(id);
                return finish(out, MISSING, 0);
            }
            if (next < file.bytes()) {
                break;
            }
            out.writeInt(0);
            completed++;
            next = 0;
        }
        return finish(out, completed, next);
    }

    /// Returns the offset of the first run that it has not added.
    private static long addBlocks(ValueDisk.ValueFile file, int bucket, long offset, int bytesMax, WireWriter out)
            throws IOException {
        long run = offset;
        try (RandomAccessFile in = file.open()) {
            while (run < file.bytes()) {
                BucketFile.Block block = BucketFile.find(in, run, bucket, file.bytes());
                int filled = out.buffer().position() - HEADER_BYTES;
                if (filled > 0 && block.bytes() > bytesMax - filled) {
                    break;
                } else if (block.bytes() > 0) {
                    out.writeInt(block.bytes());
                    out.ensure(block.bytes() + Integer.BYTES);
                    block.readTo(out.buffer(), in);
                }
                run = block.nextRun();
            }
        }
        return run;
    }

    private static byte[] finish(WireWriter out, int completed, long next) {
        byte[] bytes =
                new byte[completed == MISSING ? HEADER_BYTES : out.buffer().position()];
        out.buffer().putInt(0, completed).putLong(Integer.BYTES, next).get(0, bytes);
        return bytes;
    }
}
