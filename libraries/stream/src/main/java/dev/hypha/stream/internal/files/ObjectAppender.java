package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/// Delivers at least once, as one new object for each write.
public final class ObjectAppender<T> implements Sink.Writer<T> {
    /// Results collect while a write waits, so a busy job does not write an object in each round. A large
    /// object is followed at once.
    private static final Duration DISTANCE = Duration.ofSeconds(2);

    private final ObjectStore store;
    private final ObjectPath prefix;
    private final String lane;
    private final LineEncoder<T> encoder;
    private long nextNanos = System.nanoTime();

    public ObjectAppender(ObjectStore store, ObjectPath prefix, String lane, LineEncoder<T> encoder) {
        this.store = store;
        this.prefix = prefix;
        this.lane = lane;
        this.encoder = encoder;
    }

    @Override
    public void write(Iterable<T> results) throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nextNanos - System.nanoTime());
        long begun = System.nanoTime();
        try (ObjectWriter out =
                new ObjectWriter(store, prefix.resolve(FileAppender.newName(lane, Instant.now(), encoder)))) {
            encoder.writeFile(results, out);
            nextNanos = begun + (out.isLarge() ? 0 : DISTANCE.toNanos());
            out.publish();
        }
    }
}
