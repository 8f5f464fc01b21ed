package dev.hypha.stream.rocksdb;

import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeFolder;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The folder of one worker. A lock shows that it is in use, so the next worker deletes what a killed process has left.
final class StateFolder implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(StateFolder.class);
    private static final String PREFIX = "hypha-stream-state-";
    private static final String LOCK = "in-use";

    /// Closing any channel of a file releases this process's lock on it, so its own folders must not be probed.
    private static final String OWN = PREFIX + UUID.randomUUID() + "-";

    final Path path;
    private final FileChannel lock;

    StateFolder(Path parent) throws IOException {
        LocalDisk.warnIfMemory(parent);
        try (DirectoryStream<Path> others = Files.newDirectoryStream(Files.createDirectories(parent), PREFIX + "*")) {
            others.forEach(StateFolder::deleteIfAbandoned);
        }
        path = Files.createTempDirectory(parent, OWN);
        lock = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        lock.write(ByteBuffer.allocate(1)); // an empty file is not locked yet
    }

    private static synchronized void deleteIfAbandoned(Path other) {
        if (!other.getFileName().toString().startsWith(OWN)) {
            try (FileChannel probe = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (probe.size() > 0 && probe.tryLock() != null) {
                    NodeFolder.deleteTree(other);
                }
            } catch (IOException | UncheckedIOException e) {
                LOG.debug("{} is left alone", other, e);
            }
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
            NodeFolder.deleteTree(path);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("the state in {} cannot be deleted: {}", path, e.toString());
        }
    }
}
