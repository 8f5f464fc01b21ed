package dev.hypha.sql.duckdb.internal.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The results of fragments, until the processes that wanted them have read them. Only those know their random names.
/// Thread safe.
final class WaitingParts {
    static final int PIECE_BYTES = 2 << 20;

    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    private final Supplier<Path> folder;
    private final Map<String, Part> parts = new ConcurrentHashMap<>();

    private record Part(Path file, AtomicLong unread, AtomicLong readNanos) {}

    WaitingParts(Supplier<Path> folder) {
        this.folder = folder;
    }

    /// Takes a file whose first piece has been sent.
    ///
    /// @return its name
    String keep(Path file) throws IOException {
        String name = UUID.randomUUID().toString();
        Path kept = Files.move(file, folder.get().resolve("part-" + name));
        Part part = new Part(kept, new AtomicLong(Files.size(kept) - PIECE_BYTES), new AtomicLong(System.nanoTime()));
        parts.put(name, part);
        Thread.ofVirtual().name("hypha-sql-part").start(() -> dropWhenForgotten(name, part));
        return name;
    }

    byte[] read(String name, long offset) throws IOException {
        @Nullable Part part = parts.get(name);
        if (part == null) {
            throw new IllegalStateException(
                    "the result is gone, because nobody has read it for " + SILENCE_MAX.toSeconds() + " s");
        }
        part.readNanos.set(System.nanoTime());
        byte[] piece = piece(part.file, offset);
        if (part.unread.addAndGet(-piece.length) <= 0) {
            drop(name, part);
        }
        return piece;
    }

    static byte[] piece(Path file, long offset) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] piece = new byte[Math.clamp(in.length() - offset, 0, PIECE_BYTES)];
            in.seek(offset);
            in.readFully(piece);
            return piece;
        }
    }

    private void dropWhenForgotten(String name, Part part) {
        try {
            do {
                Thread.sleep(SILENCE_MAX);
            } while (System.nanoTime() - part.readNanos.get() < SILENCE_MAX.toNanos());
            drop(name, part);
        } catch (InterruptedException | IOException e) {
            // It goes with the folder.
        }
    }

    private void drop(String name, Part part) throws IOException {
        parts.remove(name);
        Files.deleteIfExists(part.file);
    }
}
