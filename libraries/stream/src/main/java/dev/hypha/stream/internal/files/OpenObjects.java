package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.spi.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The objects of one worker that are being read, and the choice of the next ones.
///
/// Up to [#OPEN_MAX] objects are partitions like files. More are a backlog, of which no event may be late, however its
/// rows are ordered. So event time waits at the earliest time that an unread event of the backlog may have. That is any
/// time, unless the [ScanPolicy] has had the objects scanned. Not thread safe.
final class OpenObjects<T> implements AutoCloseable {
    static final int OPEN_MAX = Thresholds.of(16, 2);

    final ObjectBacklog backlog = new ObjectBacklog();
    private final BucketInput input;
    private final ObjectRows.Pool<T> pool;
    private final ObjectMarks marks;
    private final RecentObjects<T> recent;

    // By the hashes of their keys.
    private final Map<Long, ObjectCursor<T>> open = new LinkedHashMap<>();
    private final Map<Long, ObjectScan<T>> scans = new LinkedHashMap<>();

    /// Null if the events have no times of their own.
    private @Nullable ScanPolicy policy;

    /// Whether the objects that are open or wait are a backlog.
    private boolean isCrowded;

    private long endedEvents;

    OpenObjects(BucketInput input, ObjectRows.Pool<T> pool, ObjectMarks marks, Duration silence) {
        this.input = input;
        this.pool = pool;
        this.marks = marks;
        this.recent = new RecentObjects<>(marks, silence);
    }

    private boolean follows() {
        return pool.shared().settings().follows();
    }

    void timedBy(EventTimes times) {
        policy = new ScanPolicy(input, times, pool.shared());
        if (recent.waitsForEver() && follows()) {
            pool.shared()
                    .warnings()
                    .warn(
                            "objects do not grow, so despite neverLeftOut windows wait only "
                                    + RecentObjects.SHORT_HOLD.toSeconds() + " s for each of " + input.path()
                                    + "; to wait for several producers, use leftOutAfter with twice the time between their uploads");
        }
    }

    /// Takes the waiting objects as a backlog, however few they are.
    void beginBacklog() {
        isCrowded = true;
    }

    /// Learns the time that the slowest partition of the job has reached.
    void reach(long time) {
        backlog.reach(time);
        if (policy != null) {
            policy.update(
                    time,
                    endedEvents
                            + open.values().stream()
                                    .mapToLong(ObjectCursor::events)
                                    .sum(),
                    backlog.unscannedBytes()
                            + openOfBacklog()
                                    .filter(each -> !each.origin.isScanned())
                                    .mapToLong(each -> each.origin.size())
                                    .sum());
        }
    }

    /// See [ScanPolicy#saveHeap].
    void saveHeap() {
        if (policy != null) {
            policy.saveHeap(
                    backlog.size() + scans.size() + (int) openOfBacklog().count());
        }
    }

    boolean isOpen(long key) {
        return open.containsKey(key);
    }

    private Stream<ObjectCursor<T>> openOfBacklog() {
        return open.values().stream().filter(ObjectCursor::isOfBacklog);
    }

    /// Replaces objects that have been read by those that wait, and returns the partitions.
    List<Source.Partition<T>> rotate() {
        open.values().stream().filter(ObjectCursor::hasFoundTime).toList().forEach(this::putBack);
        List.copyOf(open.values()).stream().filter(each -> each.rows.hasEnded()).forEach(this::end);
        endScans();
        recent.expire();
        isCrowded |= open.size() + scans.size() + backlog.size() > OPEN_MAX;
        ScanPolicy timed = policy;
        if (timed != null) {
            isCrowded |= timed.isUnsorted();
            open.values().stream().filter(_ -> isCrowded).forEach(ObjectCursor::joinBacklog);
            // The rest of a large object would keep all windows open for as long as it takes.
            openOfBacklog()
                    .filter(each -> !each.seeksTime() && timed.wantsScanOf(each.origin))
                    .toList()
                    .forEach(this::putBack);
        }
        for (int free = OPEN_MAX - open.size() - scans.size(); free > 0; free--) {
            backlog.next(keepsWindowsFew()).ifPresent(this::begin);
        }
        isCrowded &= backlog.size() + scans.size() > 0;
        List<Source.Partition<T>> all = new ArrayList<>(open.values());
        all.addAll(scans.values());
        recent.partitions().forEach(all::add);
        return all;
    }

    private boolean keepsWindowsFew() {
        return policy != null && policy.keepsWindowsFew();
    }

    /// Why event time is held at [#time].
    Optional<String> delay() {
        return backlog.delay()
                .or(() -> Optional.of("the end of a backlog is being read")
                        .filter(_ ->
                                !scans.isEmpty() || openOfBacklog().findAny().isPresent()));
    }

    /// The latest time that the backlog can have as a partition, so that none of its events is late.
    long time() {
        if (policy == null || !scans.isEmpty()) {
            return Long.MIN_VALUE;
        }
        long allowed = policy.times().disorder();
        return openOfBacklog().mapToLong(each -> each.bound(allowed)).reduce(backlog.time(), Math::min);
    }

    private void begin(WaitingObject next) {
        StoredObject object = next.object(input.path());
        ObjectMark mark = marks.get(ObjectMark.keyOf(object.path())).orElseThrow();
        recent.remove(mark.key());
        if (policy == null) {
            open.put(mark.key(), new ObjectCursor<>(pool, next, object, mark, false, _ -> {}));
            return;
        }
        boolean needsTimes = isCrowded && policy.wantsScanOf(next);
        if (needsTimes && !policy.isSorted()) {
            scans.put(mark.key(), new ObjectScan<>(pool, next, object, mark, policy.times()));
            return;
        }
        ObjectCursor<T> cursor = new ObjectCursor<>(pool, next, object, mark, needsTimes, policy.times()::passingOn);
        if (isCrowded) {
            cursor.joinBacklog();
        }
        open.put(mark.key(), cursor);
    }

    private void endScans() {
        for (var each = scans.values().iterator(); each.hasNext(); ) {
            ObjectScan<T> scan = each.next();
            if (scan.rows.hasEnded()) {
                each.remove();
                scan.rows.failure().ifPresentOrElse(why -> retry(scan.origin, why), () -> backlog.add(scan.result()));
            }
        }
    }

    private void putBack(ObjectCursor<T> cursor) {
        cursor.rows.stop();
        remove(cursor);
        backlog.add(cursor.rest());
        isCrowded = true;
    }

    private void end(ObjectCursor<T> cursor) {
        remove(cursor);
        if (cursor.rows.failure().isPresent()) {
            retry(cursor.origin, cursor.rows.failure().get());
            isCrowded |= cursor.isOfBacklog();
            return;
        }
        marks.release(cursor.mark().key());
        backlog.finished(cursor.origin, cursor.events());
        // An object that has waited for event time has been silent meanwhile.
        boolean hasWaited = cursor.origin.isScanned() && keepsWindowsFew();
        if (follows()) {
            recent.add(
                    cursor.mark(),
                    cursor.name(),
                    cursor.time(),
                    hasWaited ? cursor.origin.sinceNanos() : System.nanoTime(),
                    cursor.origin.isOld());
        }
        if (policy != null) {
            policy.finished();
        }
    }

    private void remove(ObjectCursor<T> cursor) {
        open.remove(cursor.mark().key());
        endedEvents += cursor.events();
        marks.put(cursor.mark());
    }

    private void retry(WaitingObject object, String reason) {
        pool.shared().warnings().warn("windows wait for an object that cannot be read now: " + reason);
        backlog.addFailed(object, reason);
    }

    /// Takes a mark of a checkpoint.
    void restore(ObjectMark mark) {
        marks.put(mark);
        if (follows()) {
            recent.add(mark, "an object of " + input.path(), Long.MIN_VALUE, System.nanoTime(), false);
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
