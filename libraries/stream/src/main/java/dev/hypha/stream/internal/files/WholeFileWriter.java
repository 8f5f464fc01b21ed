package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.stream.spi.Sink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/// Delivers at least once where nothing can be appended: as one new object or compressed file for each write.
public final class WholeFileWriter<T> implements Sink.Writer<T> {
    /// Results collect while a write waits, so a busy job does not write a file in each round. A large
    /// one is followed at once.
    private static final Duration DISTANCE = Duration.ofSeconds(2);

    private static final int LARGE_BYTES = 1 << 20;

    private interface Target<T> {
        /// Returns whether the file has many bytes.
        boolean create(Iterable<T> results) throws IOException;
    }

    private final Target<T> target;
    private long nextNanos = System.nanoTime();

    private WholeFileWriter(Target<T> target) {
        this.target = target;
    }

    public static <T> Sink.Writer<T> of(ObjectStore store, ObjectPath prefix, String lane, LineEncoder<T> encoder) {
        return new WholeFileWriter<>(results -> {
            try (ObjectWriter out =
                    new ObjectWriter(store, prefix.resolve(FileAppender.newName(lane, Instant.now(), encoder)))) {
                encoder.writeFile(results, out);
                boolean isLarge = out.isLarge();
                out.publish();
                return isLarge;
            }
        });
    }

    public static <T> Sink.Writer<T> of(SinkFolder folder, String lane, LineEncoder<T> encoder) throws IOException {
        AppendLock.repairAbandoned(folder);
        return new WholeFileWriter<>(results -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            encoder.writeFile(results, out);
            folder.create(FileAppender.newName(lane, Instant.now(), encoder), out.toByteArray());
            return out.size() > LARGE_BYTES;
        });
    }

    @Override
    public void write(Iterable<T> results) throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nextNanos - System.nanoTime());
        long begun = System.nanoTime();
        nextNanos = begun + (target.create(results) ? 0 : DISTANCE.toNanos());
    }
}
