package dev.hypha.checkpoint;

import dev.hypha.checkpoint.spi.SealedPiece;
import dev.hypha.spi.internal.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes pieces into new files. Large pieces bypass the operating system's file cache, where the file system allows
/// this: they are rarely read again, and copying them into the cache would take more processor time than all other
/// steps of storing them. The jobs whose state is stored need that time. Thread-safe.
final class DiskWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWriter.class);

    /// Smaller pieces are written in one step, through the cache.
    private static final int LARGE_BYTES = 1 << 18;

    private static final int BUFFER_BYTES = 1 << 20;
    private static final int BUFFERS_KEPT = 4;

    /// The largest block size that is used; instead of a larger one the writer uses the size of a page. Some file
    /// systems report their preferred transfer size as the block size: usually 1 MiB for NFS, 128 KiB for ZFS.
    /// These accept any multiple of a page, and a piece may have less than 64 KiB of padding.
    private static final int BLOCK_BYTES_MAX = 1 << 16;

    private static final int PAGE_BYTES = 4096;

    private static final Optional<OpenOption> PAST_CACHE = pastCacheOption();

    /// Buffers outside the heap, from which the operating system reads without another copy.
    private final Queue<ByteBuffer> buffers = new ArrayBlockingQueue<>(BUFFERS_KEPT);

    /// Addresses, positions and lengths must be multiples of this.
    private final int blockBytes;

    private volatile boolean pastCache;

    /// Creates a writer.
    ///
    /// @param directory a directory on the file system that is written to
    DiskWriter(Path directory) {
        this(blockBytes(directory));
    }

    /// Creates a writer.
    ///
    /// @param blockBytes the block size of the file system, 0 if it is not known
    DiskWriter(long blockBytes) {
        long multiple = blockBytes > BLOCK_BYTES_MAX ? PAGE_BYTES : blockBytes;
        this.pastCache = PAST_CACHE.isPresent() && multiple > 0 && BUFFER_BYTES % multiple == 0;
        this.blockBytes = pastCache ? (int) multiple : 1;
    }

    /// Returns the option `O_DIRECT`. It is a constant of the module `jdk.unsupported`, which a Java runtime may
    /// lack, and about which the compiler warns.
    private static Optional<OpenOption> pastCacheOption() {
        try {
            Class<? extends OpenOption> options =
                    Class.forName("com.sun.nio.file.ExtendedOpenOption").asSubclass(OpenOption.class);
            return Arrays.<OpenOption>stream(options.getEnumConstants())
                    .filter(option -> option.toString().equals("DIRECT"))
                    .findFirst();
        } catch (ClassNotFoundException e) {
            LOG.debug("this Java runtime cannot bypass the file cache", e);
            return Optional.empty();
        }
    }

    private static long blockBytes(Path directory) {
        try {
            return Files.getFileStore(directory).getBlockSize();
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("the block size of the file system of {} is not known", directory, e);
            return 0;
        }
    }

    /// Writes a new file, without flushing it to the disk. If it bypasses the cache, it is written in whole blocks,
    /// with zeros between content and tail. Truncating the file to its length instead would cost half as much as
    /// writing it.
    ///
    /// @param file must not exist
    /// @param piece its bytes
    /// @return the open file, which the caller flushes but does not write to
    FileChannel write(Path file, SealedPiece piece) throws IOException {
        if (piece.length() < LARGE_BYTES) {
            FileChannel channel = open(file);
            return filled(file, channel, () -> drain(ByteBuffer.wrap(piece.toBytes()), channel));
        }
        Optional<FileChannel> past = openPastCache(file);
        if (past.isEmpty()) {
            return throughCache(file, piece);
        }
        try {
            return filled(file, past.get(), () -> writePastCache(piece, past.get()));
        } catch (ClosedChannelException e) {
            throw e; // this thread was interrupted
        } catch (IOException e) {
            FileChannel written = throughCache(file, piece);
            LOG.debug("{} cannot be written without the file cache", file, e);
            pastCache = false;
            return written;
        }
    }

    private FileChannel throughCache(Path file, SealedPiece piece) throws IOException {
        FileChannel channel = open(file);
        return filled(file, channel, () -> copy(piece, piece.content(), channel, 1));
    }

    private static FileChannel open(Path file) throws IOException {
        return StoreFiles.createFile(file);
    }

    /// Some file systems, such as those in memory, already refuse to open the file.
    private Optional<FileChannel> openPastCache(Path file) throws IOException {
        if (!pastCache) {
            return Optional.empty();
        }
        try {
            return Optional.of(StoreFiles.createFile(file, PAST_CACHE.orElseThrow()));
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            throw e;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("{} cannot be opened without the file cache", file, e);
            pastCache = false;
            Files.deleteIfExists(file);
            return Optional.empty();
        }
    }

    @FunctionalInterface
    private interface Filling {
        void run() throws IOException;
    }

    private static FileChannel filled(Path file, FileChannel channel, Filling filling) throws IOException {
        try {
            filling.run();
            return channel;
        } catch (IOException | RuntimeException e) {
            try (channel) {
                Files.deleteIfExists(file);
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    /// Writes the content directly from its memory, if the disk can read from there, except its last block. The
    /// last block, the padding and the tail fit into the buffer, because they take at most two blocks.
    private void writePastCache(SealedPiece piece, FileChannel channel) throws IOException {
        ByteBuffer content = piece.content();
        if (!content.isDirect() || content.alignmentOffset(content.position(), blockBytes) != 0) {
            copy(piece, content, channel, blockBytes);
            return;
        }
        int whole = content.remaining() - content.remaining() % blockBytes;
        ByteBuffer blocks = content.slice(content.position(), whole);
        ByteBuffer rest = content.slice(content.position() + whole, content.remaining() - whole);
        ByteBuffer buffer = buffer();
        try {
            copy(rest, buffer, channel);
            end(piece, buffer, channel, blockBytes);
            ByteBuffer[] all = {blocks, buffer.flip()};
            while (buffer.hasRemaining()) {
                long unusedSome = channel.write(all);
            }
        } finally {
            giveBack(buffer);
        }
    }

    /// Writes the content, and then the tail, so that the tail ends at the end of a block.
    private void copy(SealedPiece piece, ByteBuffer content, FileChannel channel, int multiple) throws IOException {
        ByteBuffer buffer = buffer();
        try {
            copy(content, buffer, channel);
            end(piece, buffer, channel, multiple);
            drain(buffer.flip(), channel);
        } finally {
            giveBack(buffer);
        }
    }

    private static void end(SealedPiece piece, ByteBuffer buffer, FileChannel channel, int multiple)
            throws IOException {
        int rest = (buffer.position() + piece.tail().remaining()) % multiple;
        if (rest > 0) {
            copy(ByteBuffer.allocate(multiple - rest), buffer, channel);
        }
        copy(piece.tail(), buffer, channel);
    }

    private ByteBuffer buffer() {
        ByteBuffer kept = buffers.poll();
        return kept == null
                ? ByteBuffer.allocateDirect(BUFFER_BYTES + blockBytes)
                        .alignedSlice(blockBytes)
                        .limit(BUFFER_BYTES)
                        .slice()
                : kept;
    }

    private void giveBack(ByteBuffer buffer) {
        boolean unusedIsKept = buffers.offer(buffer.clear());
    }

    /// Copies content into the buffer, and writes the buffer whenever it is full.
    private static void copy(ByteBuffer from, ByteBuffer buffer, FileChannel channel) throws IOException {
        ByteBuffer left = from.duplicate();
        while (left.hasRemaining()) {
            int some = Math.min(left.remaining(), buffer.remaining());
            buffer.put(buffer.position(), left, left.position(), some);
            buffer.position(buffer.position() + some);
            left.position(left.position() + some);
            if (!buffer.hasRemaining()) {
                drain(buffer.flip(), channel);
                buffer.clear();
            }
        }
    }

    private static void drain(ByteBuffer bytes, FileChannel channel) throws IOException {
        while (bytes.hasRemaining()) {
            int unusedSome = channel.write(bytes);
        }
    }
}
