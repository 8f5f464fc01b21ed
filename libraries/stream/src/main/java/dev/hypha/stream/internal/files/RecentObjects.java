package dev.hypha.stream.internal.files;

import dev.hypha.stream.internal.files.ObjectMark.Stage;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The objects that a worker has read a short time ago. They hold event time back as silent files do, because their
/// producers may upload more. Not thread safe.
final class RecentObjects<T> {
    /// The wait for an object of which the silence of the input makes no sense.
    static final Duration SHORT_HOLD = Duration.ofSeconds(30);

    private static final int RECENT_MAX = 512;

    private record Recent<T>(Placeholder<T> partition, long time, long sinceNanos, boolean isOld) {}

    private final ObjectMarks marks;
    private final Duration silence;

    /// By the hashes of their keys.
    private final SequencedMap<Long, Recent<T>> recent = new LinkedHashMap<>();

    /// The latest time in the objects of the first listing.
    private long latestOld = Long.MIN_VALUE;

    RecentObjects(ObjectMarks marks, Duration silence) {
        this.marks = marks;
        this.silence = silence;
    }

    boolean waitsForEver() {
        return silence.compareTo(Duration.ofMillis(Long.MAX_VALUE)) >= 0;
    }

    /// Adds an object, if its mark says that it is recent.
    ///
    /// @param isOld whether the first listing had it
    void add(ObjectMark mark, String name, long time, long silentSinceNanos, boolean isOld) {
        latestOld = isOld ? Math.max(latestOld, time) : latestOld;
        if (mark.stage() == Stage.RECENT) {
            recent.put(
                    mark.key(),
                    new Recent<>(new Placeholder<>(mark.id(), name, Supply.CAUGHT_UP), time, silentSinceNanos, isOld));
        }
    }

    /// Forgets an object that is read again.
    void remove(long key) {
        recent.remove(key);
    }

    /// Drops the objects that have been silent for long enough.
    void expire() {
        long now = System.nanoTime();
        for (var each = recent.entrySet().iterator(); each.hasNext(); ) {
            var oldest = each.next();
            if (now - oldest.getValue().sinceNanos > holdNanos(oldest.getValue())) {
                markDone(oldest.getKey());
                each.remove();
            }
        }
        while (recent.size() > RECENT_MAX) {
            thinOut();
        }
    }

    /// No object grows, so none is waited for without end. And one that a job finds at its start, beside much later
    /// ones, has had its silence.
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
        markDone(key);
        recent.remove(key);
    }

    private void markDone(long key) {
        marks.get(key).ifPresent(mark -> marks.put(mark.with(Stage.DONE)));
    }

    Stream<Source.Partition<T>> partitions() {
        return recent.values().stream().map(Recent::partition);
    }
}
