package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.stream.spi.Sink;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Delivers at least once by appending to a file that no other writer has. It begins a new one when that is large, old,
/// or has been moved away.
public final class FileAppender<T> implements Sink.Writer<T> {
    private static final long SIZE_MAX = 64 << 20;
    private static final Duration AGE_MAX = Duration.ofMinutes(10);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Unlike a channel, the stream is not closed within a line when its thread is interrupted.
    private record Target(Path path, FileOutputStream out, AppendLock lock, Instant begun) {
        boolean isUsable() {
            return Files.exists(path)
                    && path.toFile().length() < SIZE_MAX
                    && Instant.now().isBefore(begun.plus(AGE_MAX));
        }
    }

    private final SinkFolder folder;
    private final String lane;
    private final LineEncoder<T> encoder;
    private @Nullable Target target;
    private boolean mayBeTorn;

    public FileAppender(SinkFolder folder, String lane, LineEncoder<T> encoder) throws IOException {
        this.folder = folder;
        this.lane = lane;
        this.encoder = encoder;
        AppendLock.repairAbandoned(folder);
    }

    @Override
    public void write(Iterable<T> results) throws IOException {
        Target file = target;
        boolean isNew = false;
        if (file == null || !file.isUsable()) {
            close();
            file = begin();
            target = file;
            isNew = true;
        }
        mayBeTorn = true;
        if (isNew) {
            file.out.write(encoder.header().getBytes(UTF_8));
        }
        encoder.write(results, file.out);
        // Whoever has moved the file may have read it before these results were in it.
        boolean hasMoved = !Files.exists(file.path);
        file.out.getFD().sync();
        mayBeTorn = false;
        if (hasMoved) {
            throw new IOException(file.path + " was moved during a write, which is repeated in a new file");
        } else if (isNew) {
            AtomicFiles.flushFolder(folder.path());
        }
    }

    static String newName(String lane, Instant now, LineEncoder<?> encoder) {
        return lane + "-" + TIME.format(now) + "-"
                + UUID.randomUUID().toString().substring(0, 8) + encoder.extension();
    }

    private Target begin() throws IOException {
        AppendLock.repairAbandoned(folder);
        Instant now = Instant.now();
        String name = newName(lane, now, encoder);
        Path path = folder.path().resolve(name);
        AppendLock lock = AppendLock.take(folder, name).orElseThrow(() -> new IOException(path + " cannot be locked"));
        try {
            return new Target(path, new FileOutputStream(path.toFile(), true), lock, now);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        Target file = target;
        target = null;
        if (file != null) {
            try (AppendLock lock = file.lock) {
                file.out.close();
                if (!mayBeTorn) {
                    lock.delete();
                }
            }
        }
    }
}
