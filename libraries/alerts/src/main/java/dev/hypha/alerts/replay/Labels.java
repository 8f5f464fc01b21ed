package dev.hypha.alerts.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The columns of words that name the series of each row.
final class Labels {
    private static final double REPEATED = 1.2;

    private final List<Instant> times;
    private final List<Column> words;
    private final List<Column> chosen = new ArrayList<>();

    /// Chooses those that tell apart rows of the same time, if many times are repeated.
    Labels(List<Column> columns, List<Column> values, List<Instant> times) {
        this.times = times;
        words = columns.stream()
                .filter(it -> !ValueColumn.hasNumbers(it)
                        || (!values.contains(it) && ValueColumn.hasOnlyWords(it))
                        || it.name().equals(JsonColumns.LABEL))
                .toList();
        for (Column each : words) {
            if (each.name().equals(JsonColumns.LABEL)
                    || points(Optional.of(namesWith(each))) > REPEATED * points(names())) {
                chosen.add(each);
            }
        }
    }

    boolean has(Column column) {
        return chosen.stream().anyMatch(it -> it.number() == column.number());
    }

    /// Also chooses a column that the user has named.
    void add(Column column) {
        if (!has(column)) {
            chosen.add(column);
        }
    }

    /// Also chooses the column that is needed for a series to have a name.
    void addFor(String series) {
        if (names().filter(it -> it.cells().contains(series)).isEmpty()) {
            words.stream()
                    .filter(it -> !has(it) && namesWith(it).cells().contains(series))
                    .findFirst()
                    .ifPresent(chosen::add);
        }
    }

    /// The name of each row's series.
    Optional<Column> names() {
        return chosen.stream().reduce(Column::joinedWith);
    }

    private Column namesWith(Column further) {
        return names().map(it -> it.joinedWith(further)).orElse(further);
    }

    /// Says where rows of several series may have become one. Without repeated times, hosts that report in turn look
    /// like the changing states of one host.
    void noteDoubts(Consumer<String> notes) {
        if (points(names()) * REPEATED < times.size()) {
            notes.accept(
                    "many rows of a series have the same time; if a column tells them apart, save each series in a file of its own");
        }
        long series = names().map(this::distinct).orElse(1L);
        for (Column each : words) {
            if (!has(each) && mayName(each) && distinct(namesWith(each)) > series) {
                notes.accept(each.label() + " is ignored, so the rows of its " + distinct(each)
                        + " values are mixed; --series "
                        + (each.name().matches("\\w+") ? each.name() : Integer.toString(each.number()))
                        + " gives each a series of its own");
            }
        }
    }

    /// Whether a column has only words, and repeats them.
    boolean mayName(Column column) {
        long values = distinct(column);
        return values > 1 && 2 * values <= times.size() && ValueColumn.hasOnlyWords(column);
    }

    private long distinct(Column column) {
        return distinct(column.cells().stream().filter(it -> !it.isEmpty()).mapToLong(Labels::hashOf));
    }

    /// Counts hashes by sorting them, because a set would take 100 bytes for each row.
    private static long distinct(LongStream hashes) {
        long[] sorted = hashes.sorted().toArray();
        return IntStream.range(0, sorted.length)
                .filter(at -> at == 0 || sorted[at] != sorted[at - 1])
                .count();
    }

    /// How many rows differ in their time or their name.
    private long points(Optional<Column> names) {
        return distinct(IntStream.range(0, times.size())
                .mapToLong(row -> hashOf(times.get(row))
                        + names.map(it -> hashOf(it.cells().get(row))).orElse(0L)));
    }

    private static long hashOf(Instant time) {
        return time.getEpochSecond() * 1_000_000_000 + time.getNano();
    }

    private static long hashOf(String name) {
        long hash = 0;
        for (int at = 0; at < name.length(); at++) {
            hash = (hash + name.charAt(at)) * 0x9E3779B97F4A7C15L;
        }
        return hash;
    }
}
