package dev.hypha.blobs.internal.kept;

import dev.hypha.NodeId;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// The files of a worker's kept values and buckets, and the room that they take. Thread safe.
public final class ValueDisk {
    /// Left free for logs and for the files of functions.
    private static final long RESERVE_BYTES = 32 << 20;

    private final NodeId node;
    private final Path parent;
    private final long limit;
    private final TemporaryFolder folder;
    private final AtomicLong used = new AtomicLong();

    /// A complete file.
    record ValueFile(Path path, long bytes, long checksum) {
        /// Whether it still has the bytes that were written.
        boolean isWhole() {
            try (CheckedInputStream in = new CheckedInputStream(new FileInputStream(path.toFile()), new CRC32C())) {
                return in.transferTo(OutputStream.nullOutputStream()) == bytes
                        && in.getChecksum().getValue() == checksum;
            } catch (IOException e) {
                return false;
            }
        }

        /// Opens it. An interrupt would close a channel, and look like damage.
        RandomAccessFile open() throws IOException {
            return new RandomAccessFile(path.toFile(), "r");
        }

        byte[] read(long offset, int length) throws IOException {
            try (RandomAccessFile in = open()) {
                byte[] content = new byte[length];
                in.seek(offset);
                in.readFully(content);
                return content;
            }
        }
    }

    /// @param limit the bytes of all files together
    public ValueDisk(NodeId node, Path parent, long limit) {
        this.node = node;
        this.parent = parent;
        this.limit = limit;
        this.folder = new TemporaryFolder(() -> parent, "hypha-blobs-");
    }

    public long usedBytes() {
        return used.get();
    }

    /// A file that is being written. Its methods throw an [UncheckedIOException] with the remedy.
    final class Draft implements AutoCloseable {
        private final Path path;
        private final OutputStream out;
        private final CRC32C checksum = new CRC32C();
        private long bytes;
        private boolean isFinished;

        Draft() {
            try {
                path = folder.newPath();
                out = new FileOutputStream(path.toFile());
            } catch (IOException e) {
                throw trouble(e);
            }
        }

        void append(byte[] content, int offset, int length) {
            bytes += length;
            if (used.addAndGet(length) > limit) {
                throw refusal(
                        "may use " + MemorySizes.text(limit) + " of disk for pipelines, and needs more; release values,"
                                + " add workers, or raise blobs.pipeline-disk-bytes");
            }
            try {
                if (LocalDisk.freeBytes(folder.path()) - length < RESERVE_BYTES) {
                    throw refusal("has no room left in " + parent + ", where pipelines take "
                            + MemorySizes.text(usedBytes()) + "; release values, add workers, or set blobs.folder or"
                            + " java.io.tmpdir to a larger disk");
                }
                out.write(content, offset, length);
                checksum.update(content, offset, length);
            } catch (IOException e) {
                throw trouble(e);
            }
        }

        ValueFile finish() {
            try {
                out.close();
            } catch (IOException e) {
                throw trouble(e);
            }
            isFinished = true;
            return new ValueFile(path, bytes, checksum.getValue());
        }

        /// Deletes it, unless it was finished.
        @Override
        public void close() {
            if (!isFinished) {
                try {
                    out.close();
                } catch (IOException e) {
                    // Nobody needs its content.
                }
                delete(new ValueFile(path, bytes, 0));
            }
        }
    }

    void delete(ValueFile file) {
        TemporaryFolder.delete(file.path);
        used.addAndGet(-file.bytes);
    }

    private UncheckedIOException trouble(IOException cause) {
        return refusal(
                "cannot write to " + parent + ": " + FileTrouble.of(cause) + "; make room there, or set blobs.folder");
    }

    private UncheckedIOException refusal(String reason) {
        String message = "HYP-PIPE-002 node " + node + " " + reason;
        return new UncheckedIOException(message, new IOException(message));
    }

    void close() {
        folder.close();
    }
}
