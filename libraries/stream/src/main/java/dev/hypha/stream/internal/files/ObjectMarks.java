package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.files.ObjectMark.Stage;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The marks of one worker, by the hashes of their keys. A million take about 40 MB, a third of a map of records. Not
/// thread safe.
final class ObjectMarks {
    private static final int WIDTH = 3;
    private static final int GONE_MAX = 100_000;
    private static final int GONE_HOURS_MAX = 7 * 24;
    private static final List<Stage> STAGES = List.of(Stage.values());

    private LongPlaces places = new LongPlaces();

    /// For each place the version, the offset, and in one number the sum, the hour and the stage.
    private long[] fields = new long[WIDTH];

    private final BitSet listed = new BitSet();

    /// The objects that wait or are open.
    private BitSet taken = new BitSet();

    Optional<ObjectMark> get(long key) {
        return places.has(key) ? Optional.of(at(places.add(key))) : Optional.empty();
    }

    private ObjectMark at(int place) {
        int at = place * WIDTH;
        long rest = fields[at + 2];
        return new ObjectMark(
                places.at(place),
                fields[at],
                fields[at + 1],
                rest >>> 32,
                STAGES.get((int) rest & 3),
                (int) rest >>> 2);
    }

    void put(ObjectMark mark) {
        int at = places.add(mark.key()) * WIDTH;
        if (at + WIDTH > fields.length) {
            fields = Arrays.copyOf(fields, 2 * fields.length);
        }
        fields[at] = mark.version();
        fields[at + 1] = mark.offset();
        fields[at + 2] = (mark.sum() << 32) | (mark.goneSince() << 2) | STAGES.indexOf(mark.stage());
    }

    /// Notes that a listing has an object. Returns true if it must be read, but not again before [#release].
    boolean take(StoredObject object) {
        ObjectMark start = ObjectMark.atStart(object);
        ObjectMark mark = get(start.key()).orElse(start);
        put(mark.goneSince(0));
        int place = places.add(start.key());
        listed.set(place);
        boolean isDue = object.size() > 0 && !taken.get(place) && !(mark.isRead() && mark.version() == start.version());
        if (isDue) {
            taken.set(place);
        }
        return isDue;
    }

    void release(long key) {
        taken.clear(places.add(key));
    }

    /// Ends a listing. An object that comes back soon is not read again, so a listing that misses some does no harm.
    ///
    /// @param missed receives the marks of the objects that it lacks, as they were before
    void age(long hour, Consumer<ObjectMark> missed) {
        int[] countsByAge = new int[GONE_HOURS_MAX + 2];
        for (int place = listed.nextClearBit(0); place < places.size(); place = listed.nextClearBit(place + 1)) {
            ObjectMark mark = at(place);
            missed.accept(mark);
            if (mark.goneSince() == 0) {
                put(mark.goneSince(hour));
            }
            countsByAge[Math.clamp(hour - at(place).goneSince(), 0, GONE_HOURS_MAX + 1)]++;
        }
        listed.clear();
        int count = 0;
        for (int age = 0; age < countsByAge.length; age++) {
            count += countsByAge[age];
            if (countsByAge[age] > 0 && (age > GONE_HOURS_MAX || (age > 1 && count > GONE_MAX))) {
                forget(hour - age, age > GONE_HOURS_MAX ? 0 : GONE_MAX - (count - countsByAge[age]));
                return;
            }
        }
    }

    /// Drops the marks that have gone before an hour, and all but some of that hour.
    private void forget(long hour, int spared) {
        ObjectMarks kept = new ObjectMarks();
        int room = spared;
        for (int place = 0; place < places.size(); place++) {
            ObjectMark mark = at(place);
            if (mark.goneSince() == 0
                    || mark.goneSince() > hour
                    || taken.get(place)
                    || (mark.goneSince() == hour && room-- > 0)) {
                kept.taken.set(kept.places.size(), taken.get(place));
                kept.put(mark);
            }
        }
        places = kept.places;
        fields = kept.fields;
        taken = kept.taken;
    }

    byte[] position() {
        return ObjectMark.write(
                IntStream.range(0, places.size()).mapToObj(this::at).filter(ObjectMark::isBegun));
    }
}
