package dev.hypha.stream.internal.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Says that a file of results is being appended to. The system releases the lock when its process dies, and the next
/// writer of any lane then cuts off the half line that the file may end with.
final class AppendLock implements Closeable {
    private static final String FOLDER = "open";
    private static final String SUFFIX = ".lock";

    /// The locks of this process. It must not open them twice, because closing either would release the lock.
    private static final Set<String> HELD = ConcurrentHashMap.newKeySet();

    private final String name;
    private final Path results;
    private final Path path;
    private final FileChannel channel;

    private AppendLock(SinkFolder folder, String name) throws IOException {
        this.name = name;
        results = folder.path().resolve(name);
        path = folder.own(FOLDER).resolve(name + SUFFIX);
        channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /// Locks the file with a name, unless a living writer has it.
    static Optional<AppendLock> take(SinkFolder folder, String name) throws IOException {
        if (!HELD.add(name)) {
            return Optional.empty();
        }
        AppendLock lock = null;
        boolean isTaken = false;
        try {
            lock = new AppendLock(folder, name);
            // The last holder may have deleted the lock file since it was opened here.
            isTaken = lock.channel.tryLock() != null && Files.exists(lock.path);
            return isTaken ? Optional.of(lock) : Optional.empty();
        } finally {
            if (lock == null) {
                HELD.remove(name);
            } else if (!isTaken) {
                lock.close();
            }
        }
    }

    static void repairAbandoned(SinkFolder folder) throws IOException {
        for (String entry : SinkFolder.names(folder.own(FOLDER))) {
            Optional<AppendLock> free = entry.endsWith(SUFFIX)
                    ? take(folder, entry.substring(0, entry.length() - SUFFIX.length()))
                    : Optional.empty();
            if (free.isPresent()) {
                try (AppendLock lock = free.get()) {
                    lock.cutHalfLine();
                    lock.delete();
                }
            }
        }
    }

    private void cutHalfLine() throws IOException {
        boolean hasQuotes = name.endsWith(CsvEncoder.EXTENSION);
        try (FileChannel file = FileChannel.open(results, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long whole = 0;
            long offset = 0;
            boolean isQuoted = false;
            for (ByteBuffer bytes = ByteBuffer.allocate(1 << 16); file.read(bytes) >= 0; bytes.clear()) {
                for (int at = 0; at < bytes.position(); at++) {
                    offset++;
                    isQuoted ^= hasQuotes && bytes.get(at) == '"';
                    whole = bytes.get(at) == '\n' && !isQuoted ? offset : whole;
                }
            }
            file.truncate(whole).force(true);
        } catch (NoSuchFileException e) {
            // A consumer has taken the file, or the writer died before it created one.
        }
    }

    /// Says that the file ends with a whole line for good.
    void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            HELD.remove(name);
        }
    }
}
