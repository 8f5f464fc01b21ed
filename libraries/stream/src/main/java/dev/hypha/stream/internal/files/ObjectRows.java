package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The rows of one object, which an [ObjectDecoder] reads ahead, so that the worker waits for no store.
final class ObjectRows<T> {
    /// An object that has failed keeps its place for so long, which limits the requests to a store that refuses all.
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// Keeps a worker without rows from spinning.
    private static final long WAIT_MICROS = 500;

    /// What the objects of a worker share.
    ///
    /// @param freeFormats a format serves one thread at a time, and takes long to make
    record Pool<T>(
            ObjectDecoder.Shared shared,
            ExecutorService threads,
            Supplier<FileFormat<T>> newFormat,
            Queue<FileFormat<T>> freeFormats) {}

    private final BlockingQueue<ObjectDecoder.Rows<T>> ahead = new ArrayBlockingQueue<>(2);
    private final ObjectDecoder<T> decoder;
    private final String name;
    private final Future<Boolean> decoding;
    private volatile String trouble = "";
    private boolean hasEnded;

    /// @param startsSmall whether only the first rows may be needed
    ObjectRows(Pool<T> pool, StoredObject object, ObjectMark mark, boolean startsSmall) {
        FileFormat<T> format = Objects.requireNonNullElseGet(pool.freeFormats.poll(), pool.newFormat);
        this.decoder = new ObjectDecoder<>(pool.shared, format, object, mark, ahead);
        this.name = decoder.name();
        this.decoding = pool.threads.submit(() -> {
            try {
                return decoder.read(startsSmall);
            } catch (IOException e) {
                trouble = String.valueOf(e.getMessage());
                Thread.sleep(RETRY);
                return false;
            } finally {
                pool.freeFormats.add(format);
            }
        });
    }

    /// The next rows, if they are ready.
    Optional<ObjectDecoder.Rows<T>> next() throws IOException {
        if (hasEnded) {
            return Optional.empty();
        }
        boolean isDecoded = decoding.isDone();
        Optional<ObjectDecoder.Rows<T>> rows = poll(isDecoded ? 0 : WAIT_MICROS);
        if (rows.isEmpty() && isDecoded && decoding.state() == Future.State.FAILED) {
            switch (decoding.exceptionNow()) {
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case Throwable e -> throw new IOException(e);
            }
        }
        hasEnded = rows.map(some -> some.mark().isRead()).orElse(isDecoded);
        return rows;
    }

    private Optional<ObjectDecoder.Rows<T>> poll(long micros) throws IOException {
        try {
            return Optional.ofNullable(ahead.poll(micros, TimeUnit.MICROSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the worker has ended");
        }
    }

    /// Ends the download, and drops what was read ahead.
    void stop() {
        hasEnded = true;
        decoder.stop();
        ahead.clear();
    }

    /// Whether no more rows come, also because of a failure or a stop.
    boolean hasEnded() {
        return hasEnded;
    }

    /// Why the rest of the object must be tried again.
    Optional<String> failure() {
        return Optional.of(trouble).filter(why -> !why.isEmpty());
    }

    String name() {
        return name + failure().map(why -> " (" + why + ")").orElse("");
    }
}
