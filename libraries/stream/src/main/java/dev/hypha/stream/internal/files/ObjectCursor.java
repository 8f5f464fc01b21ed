package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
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
import org.jspecify.annotations.Nullable;

/// The partition of one object. It passes on what an [ObjectDecoder] has read ahead, so the worker waits for no store.
final class ObjectCursor<T> implements Source.Partition<T>, TimedPartition {
    /// An object that has failed keeps its place for so long, which limits the requests to a store that refuses all.
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// Keeps a worker without rows from spinning.
    private static final long WAIT_MICROS = 500;

    final WaitingObject origin;
    private final BlockingQueue<ObjectDecoder.Rows<T>> ahead = new ArrayBlockingQueue<>(2);
    private final String id;
    private final String name;
    private final boolean follows;
    private final Future<Boolean> decoding;
    private volatile String trouble = "";
    private final ObjectDecoder<T> decoder;
    private final boolean seeksTime;
    private ObjectMark mark;
    private long time;
    private long events;
    private boolean hasEnded;

    /// What the cursors of a worker share.
    ///
    /// @param freeFormats a format serves one thread at a time, and takes long to make
    record Pool<T>(
            ObjectDecoder.Shared shared,
            ExecutorService threads,
            Supplier<FileFormat<T>> newFormat,
            Queue<FileFormat<T>> freeFormats) {}

    /// @param seeksTime whether it ends as soon as the time of an event is known
    ObjectCursor(Pool<T> pool, WaitingObject origin, StoredObject object, ObjectMark mark, boolean seeksTime) {
        FileFormat<T> format = Objects.requireNonNullElseGet(pool.freeFormats.poll(), pool.newFormat);
        this.decoder = new ObjectDecoder<>(pool.shared, format, object, mark, ahead);
        this.origin = origin;
        this.time = origin.time();
        this.seeksTime = seeksTime;
        this.id = ObjectMark.atStart(object).id();
        this.name = decoder.name();
        this.follows = pool.shared.settings().follows();
        this.mark = mark;
        this.decoding = pool.threads.submit(() -> {
            try {
                return decoder.read(seeksTime);
            } catch (IOException e) {
                trouble = String.valueOf(e.getMessage());
                Thread.sleep(RETRY);
                return false;
            } finally {
                pool.freeFormats.add(format);
            }
        });
    }

    @Override
    public long reach(long known) {
        time = Math.max(time, known);
        if (hasFoundTime()) {
            decoder.stop();
            ahead.clear();
        }
        return time;
    }

    /// Whether the rest of the object is to wait for its turn.
    boolean hasFoundTime() {
        return seeksTime && time != Long.MIN_VALUE && !hasEnded;
    }

    boolean isOfBacklog() {
        return seeksTime || origin.isTimed();
    }

    WaitingObject rest() {
        return new WaitingObject(origin.bytes(), time, origin.sinceNanos(), origin.isOld());
    }

    long time() {
        return time;
    }

    long events() {
        return events;
    }

    /// Why the rest of the object must be tried again.
    Optional<String> failure() {
        return Optional.of(trouble).filter(why -> !why.isEmpty());
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return name + failure().map(why -> " (" + why + ")").orElse("");
    }

    @Override
    public Supply read(Emitter<T> out) throws IOException {
        if (hasFoundTime()) {
            return Supply.UNAVAILABLE;
        }
        boolean isDecoded = decoding.isDone();
        ObjectDecoder.Rows<T> rows = next(isDecoded);
        if (rows != null) {
            rows.broken().forEach(out::broken);
            rows.events().forEach(out::emit);
            mark = rows.mark();
            events += rows.events().size();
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
        if (hasEnded && failure().isEmpty()) {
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
