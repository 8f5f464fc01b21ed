package dev.hypha.stream.internal.state;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The manifest of a checkpoint, stored as JSON. It may name chunks of earlier checkpoints.
///
/// @param version the version of the format
/// @param scope where its chunks are
/// @param number its number, from 1
/// @param history the results that it continues
/// @param moment the round at whose end it was taken
/// @param shapes the parts of each stored `Shape`, by the label of its step
/// @param layouts the fields of all records that the job has ever stored
/// @param totals the counters of each step, by its label
/// @param shares what each worker has stored
public record Checkpoint(
        int version,
        String scope,
        long number,
        History history,
        Moment moment,
        Map<String, Map<String, String>> shapes,
        Map<Integer, List<String>> layouts,
        Map<String, Totals> totals,
        List<Share> shares) {
    public static final int VERSION = 1;

    /// What a new job continues from.
    public static final Checkpoint NONE = new Checkpoint(
            VERSION,
            "",
            0,
            new History("", ""),
            new Moment(0, 0, Long.MIN_VALUE, Map.of()),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of());

    /// An unbroken sequence of results.
    ///
    /// @param id begins the names of its lanes; a job that goes back in time gets a new one
    /// @param origin the start from a savepoint with which it began, or empty
    public record History(String id, String origin) {}

    /// The driver's clocks, in milliseconds since 1970.
    public record Moment(long round, long now, long eventTime, Map<String, Latest> inputs) {}

    /// The latest event time of an input or partition, and the clock's time when it last had an event.
    public record Latest(long time, long seenAt) {
        public static final Latest NONE = new Latest(Long.MIN_VALUE, Long.MIN_VALUE);

        public Latest max(Latest other) {
            return new Latest(Math.max(time, other.time), Math.max(seenAt, other.seenAt));
        }
    }

    /// How many events a step has received, passed on, and set aside.
    public record Totals(long in, long out, long aside) {
        public static final Totals ZERO = new Totals(0, 0, 0);

        public Totals plus(Totals other) {
            return new Totals(in + other.in, out + other.out, aside + other.aside);
        }
    }

    /// One stored array of bytes.
    public record Chunk(long number, String part, int bytes) {}

    /// Results that were not yet published.
    ///
    /// @param number the number of their transaction, or 0 if they are delivered at least once
    public record Unpublished(String output, String lane, long number, long count, List<Chunk> chunks) {}

    /// What one worker has stored.
    ///
    /// @param state a full copy of its state, and then the changes since
    /// @param positions the positions of its readers
    /// @param eventTimes the event time of each keyed step, by its label
    public record Share(
            List<Chunk> state, List<Chunk> positions, Map<String, Long> eventTimes, List<Unpublished> unpublished) {}

    public Stream<Chunk> chunks() {
        return shares.stream()
                .flatMap(share -> Stream.concat(
                        Stream.of(share.state, share.positions),
                        share.unpublished.stream().map(Unpublished::chunks)))
                .flatMap(List::stream);
    }

    public Stream<Unpublished> unpublished() {
        return shares.stream().flatMap(share -> share.unpublished.stream());
    }

    /// The same state, without any event time.
    Checkpoint withoutEventTime() {
        return new Checkpoint(
                version,
                scope,
                number,
                history,
                new Moment(moment.round, moment.now, Long.MIN_VALUE, Map.of()),
                shapes,
                layouts,
                totals,
                shares.stream()
                        .map(share -> new Share(share.state, share.positions, Map.of(), share.unpublished))
                        .toList());
    }

    Checkpoint movedTo(String other) {
        return new Checkpoint(version, other, number, history, moment, shapes, layouts, totals, shares);
    }
}
