package dev.hypha.blobs.internal.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.function.Consumer;

/// Appends the body of one answer to a file. Once it is closed it drops what still comes, so the next request can go
/// on at the file's end. Thread safe.
final class FileSink implements Consumer<Optional<byte[]>>, AutoCloseable {
    private final FileChannel file;
    private final long limit;
    private volatile long position;
    private volatile boolean hasFailed;
    private boolean closed;

    /// @param limit the size that the file may get
    FileSink(FileChannel file, long limit) throws IOException {
        this.file = file;
        this.limit = limit;
        this.position = file.size();
    }

    @Override
    public synchronized void accept(Optional<byte[]> piece) {
        if (piece.isEmpty() || closed || hasFailed) {
            return;
        }
        ByteBuffer rest = ByteBuffer.wrap(piece.get());
        hasFailed = rest.remaining() > limit - position;
        try {
            while (rest.hasRemaining() && !hasFailed) {
                position = position + file.write(rest, position);
            }
        } catch (IOException e) {
            hasFailed = true;
        }
    }

    long position() {
        return position;
    }

    /// Whether the disk has failed, or the body is too long.
    boolean hasFailed() {
        return hasFailed;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
