package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The partition of one object. It passes on what an [ObjectDecoder] has read ahead, so the worker waits for no store.
final class ObjectCursor<T> implements Source.Partition<T> {
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// Keeps a worker without rows from spinning.
    private static final long WAIT_MICROS = 500;

    final FileFormat<T> format;
    private final BlockingQueue<ObjectDecoder.Rows<T>> ahead = new ArrayBlockingQueue<>(2);
    private final String id;
    private final String name;
    private final boolean follows;
    private final Future<Boolean> decoding;
    private volatile String trouble = "";
    private ObjectMark mark;
    private boolean hasEnded;

    ObjectCursor(
            ObjectDecoder.Shared shared,
            FileFormat<T> format,
            StoredObject object,
            ObjectMark mark,
            ExecutorService threads) {
        ObjectDecoder<T> decoder = new ObjectDecoder<>(shared, format, object, mark, ahead);
        this.format = format;
        this.id = ObjectMark.atStart(object).id();
        this.name = decoder.name();
        this.follows = shared.settings().follows();
        this.mark = mark;
        this.decoding = threads.submit(() -> decode(decoder));
    }

    private boolean decode(ObjectDecoder<T> decoder) throws InterruptedException {
        while (true) {
            try {
                return decoder.read();
            } catch (IOException e) {
                trouble = " (" + e.getMessage() + ")";
                Thread.sleep(RETRY);
            }
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return name + trouble;
    }

    @Override
    public Supply read(Emitter<T> out) throws IOException {
        boolean isDecoded = decoding.isDone();
        ObjectDecoder.Rows<T> rows = next(isDecoded);
        if (rows != null) {
            rows.broken().forEach(out::broken);
            rows.events().forEach(out::emit);
            mark = rows.mark();
            trouble = "";
            hasEnded = mark.isRead();
        } else if (isDecoded) {
            if (decoding.state() == Future.State.FAILED) {
                switch (decoding.exceptionNow()) {
                    case RuntimeException e -> throw e;
                    case Error e -> throw e;
                    case Throwable e -> throw new IOException(e);
                }
            }
            hasEnded = true;
        }
        if (hasEnded) {
            return follows ? Supply.CAUGHT_UP : Supply.ENDED;
        }
        return trouble.isEmpty() ? Supply.MORE : Supply.UNAVAILABLE;
    }

    private ObjectDecoder.@Nullable Rows<T> next(boolean isDecoded) throws IOException {
        try {
            return ahead.poll(isDecoded ? 0 : WAIT_MICROS, TimeUnit.MICROSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the worker has ended");
        }
    }

    /// The mark behind the last row that was passed on.
    ObjectMark mark() {
        return mark;
    }

    boolean hasEnded() {
        return hasEnded;
    }
}
