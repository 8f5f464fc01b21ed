package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.internal.files.ObjectMark.Stage;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The objects of one worker that are partitions: some that are being read, and those that were read a short time ago.
final class OpenObjects<T> implements AutoCloseable {
    private static final int OPEN_MAX = Thresholds.of(16, 2);
    private static final int RECENT_MAX = 512;

    /// An object up to this size is not worth a second request.
    private static final int SMALL_BYTES = 1024;

    /// The wait for an object of which the silence of the input makes no sense.
    private static final Duration SHORT_HOLD = Duration.ofSeconds(30);

    private record Recent<T>(Placeholder<T> partition, long time, long sinceNanos, boolean isOld) {}

    final ObjectBacklog backlog = new ObjectBacklog();
    private final ObjectPath top;
    private final ObjectCursor.Pool<T> pool;
    private final ObjectMarks marks;
    private final Duration silence;

    // By the hashes of their keys.
    private final Map<Long, ObjectCursor<T>> open = new LinkedHashMap<>();
    private final SequencedMap<Long, Recent<T>> recent = new LinkedHashMap<>();

    private final TrailingTime trailing = new TrailingTime();
    private long endedEvents;

    /// The latest time in the objects of the first listing.
    private long latestOld = Long.MIN_VALUE;

    private boolean hasTimes;

    OpenObjects(ObjectPath top, ObjectCursor.Pool<T> pool, ObjectMarks marks, Duration silence) {
        this.top = top;
        this.pool = pool;
        this.marks = marks;
        this.silence = silence;
    }

    private boolean waitsForEver() {
        return silence.compareTo(Duration.ofMillis(Long.MAX_VALUE)) >= 0;
    }

    void orderByTime(long reached) {
        if (!hasTimes && waitsForEver() && pool.shared().settings().follows()) {
            pool.shared()
                    .warnings()
                    .warn(
                            "objects do not grow, so despite neverLeftOut windows wait only "
                                    + SHORT_HOLD.toSeconds() + " s for each of " + top
                                    + "; to wait for several producers, use leftOutAfter with twice the time between their uploads");
        }
        hasTimes = true;
        backlog.reach(reached);
    }

    boolean isOpen(long key) {
        return open.containsKey(key);
    }

    /// Replaces objects that have been read by those that wait, and returns the partitions.
    List<Source.Partition<T>> rotate() {
        List.copyOf(open.values()).stream()
                .filter(each -> each.hasEnded() || each.hasFoundTime())
                .forEach(this::end);
        long now = System.nanoTime();
        for (var each = recent.entrySet().iterator(); each.hasNext(); ) {
            var oldest = each.next();
            if (now - oldest.getValue().sinceNanos > holdNanos(oldest.getValue())) {
                marks.get(oldest.getKey()).ifPresent(mark -> marks.put(mark.with(Stage.DONE)));
                each.remove();
            }
        }
        while (recent.size() > RECENT_MAX) {
            thinOut();
        }
        long heldAt = open.isEmpty() ? trailing.time() : Long.MAX_VALUE;
        boolean isCrowded = open.size() + backlog.size() > OPEN_MAX;
        for (int free = OPEN_MAX - open.size(); free > 0; free--) {
            backlog.next(heldAt).ifPresent(next -> begin(next, isCrowded));
        }
        trail();
        List<Source.Partition<T>> all = new ArrayList<>(open.values());
        recent.values().forEach(each -> all.add(each.partition));
        return all;
    }

    /// No object grows, so none is waited for without end. And one that a job finds at its start, beside much later
    /// ones,
    /// has had its silence.
    private long holdNanos(Recent<T> object) {
        boolean isShort = waitsForEver() || (object.isOld && latestOld > object.time + silence.toMillis());
        return Math.min(TimeUnit.NANOSECONDS.convert(silence), isShort ? SHORT_HOLD.toNanos() : Long.MAX_VALUE);
    }

    /// Of the two objects that have fallen silent closest together, the one with the earlier time stands for both.
    private void thinOut() {
        List<Map.Entry<Long, Recent<T>>> all = List.copyOf(recent.entrySet());
        int second = IntStream.range(1, all.size())
                .boxed()
                .min(Comparator.comparingLong(at -> Math.abs(
                        all.get(at).getValue().sinceNanos - all.get(at - 1).getValue().sinceNanos)))
                .orElseThrow();
        long key = all.get(
                        all.get(second).getValue().time >= all.get(second - 1).getValue().time ? second : second - 1)
                .getKey();
        marks.get(key).ifPresent(mark -> marks.put(mark.with(Stage.DONE)));
        recent.remove(key);
    }

    private void trail() {
        if (!hasTimes || delay().isEmpty()) {
            trailing.reset();
            return;
        }
        Optional<ObjectCursor<T>> earliest = open.values().stream().min(Comparator.comparingLong(ObjectCursor::time));
        trailing.update(
                endedEvents
                        + open.values().stream().mapToLong(ObjectCursor::events).sum(),
                Math.min(backlog.time(), earliest.map(ObjectCursor::time).orElse(Long.MAX_VALUE)));
    }

    /// Why event time is held at [#time].
    Optional<String> delay() {
        return backlog.delay()
                .or(() -> Optional.of("the end of a backlog is being read")
                        .filter(_ -> open.values().stream().anyMatch(ObjectCursor::isOfBacklog)));
    }

    long time() {
        return trailing.time();
    }

    private void begin(WaitingObject next, boolean isCrowded) {
        StoredObject object = next.object(top);
        ObjectMark mark = marks.get(ObjectMark.keyOf(object.path())).orElseThrow();
        recent.remove(mark.key());
        open.put(
                mark.key(),
                new ObjectCursor<>(
                        pool,
                        next,
                        object,
                        mark,
                        hasTimes && isCrowded && !next.isTimed() && object.size() > SMALL_BYTES));
    }

    private void end(ObjectCursor<T> cursor) {
        ObjectMark mark = cursor.mark();
        open.remove(mark.key());
        endedEvents += cursor.events();
        latestOld = cursor.origin.isOld() ? Math.max(latestOld, cursor.time()) : latestOld;
        marks.put(mark);
        if (cursor.hasFoundTime()) {
            backlog.add(cursor.rest());
        } else if (cursor.failure().isPresent()) {
            pool.shared()
                    .warnings()
                    .warn("windows wait for an object that cannot be read now: "
                            + cursor.failure().get());
            backlog.addFailed(cursor.rest(), cursor.failure().get());
        } else {
            marks.release(mark.key());
            backlog.finished(cursor.origin, cursor.events());
            // An object of a backlog has been silent while it waited.
            keep(
                    mark,
                    cursor.name(),
                    cursor.time(),
                    cursor.origin.isTimed() ? cursor.origin.sinceNanos() : System.nanoTime(),
                    cursor.origin.isOld());
        }
    }

    /// Takes the mark of an object that is not open.
    void keep(ObjectMark mark, String name, long time, long silentSinceNanos, boolean isOld) {
        marks.put(mark);
        if (mark.stage() == Stage.RECENT && pool.shared().settings().follows()) {
            recent.put(
                    mark.key(),
                    new Recent<>(new Placeholder<>(mark.id(), name, Supply.CAUGHT_UP), time, silentSinceNanos, isOld));
        }
    }

    void updateMarks() {
        open.values().forEach(each -> marks.put(each.mark()));
    }

    @Override
    public void close() {
        pool.threads().shutdownNow();
    }
}
