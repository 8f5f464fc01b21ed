package dev.hypha.alerts.replay;

import dev.hypha.console.spi.Finding;
import dev.hypha.spi.FileTrouble;
import dev.hypha.text.TextException;
import dev.hypha.text.internal.WrittenTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The series in a file of times and values, such as an export of Grafana, CloudWatch or a spreadsheet.
///
/// @param series at least one: for each column of numbers, or for each name if the rows name their series
/// @param notes what was left out or assumed, as sentences for the user
public record SeriesFile(List<Series> series, List<String> notes) {
    private static final Pattern TIME_NAME =
            Pattern.compile("(?i)_?(time ?_?stamp|time|date ?_?time|date|ts|ds|epoch|unix)\\b.*");

    private static final Pattern NUMBER = Pattern.compile("[-+(]?\\p{Sc}?\\d++(?![-:/])");
    private static final Pattern CLOCK = Pattern.compile("\\d{1,2}:\\d\\d.*");

    /// Reads a file. Its rows may be in any order.
    ///
    /// @param file the file
    /// @param options what it may not show itself
    /// @return its series
    /// @throws ReplayException if it cannot be read, or has no times or no numbers
    public static SeriesFile read(Path file, ReadOptions options) {
        try {
            List<String> notes = new ArrayList<>();
            return of(file, new ArrayList<>(Columns.read(file, options.text(), notes::add)), options, notes);
        } catch (OutOfMemoryError e) { // all that was read is garbage by now
            throw new ReplayException(
                    file + " does not fit a heap of " + Runtime.getRuntime().maxMemory() / 1_000_000
                            + " MB; export fewer series or days, or raise -Xmx in JDK_JAVA_OPTIONS");
        } catch (TextException e) {
            throw new ReplayException(e.problem());
        } catch (IOException e) {
            throw new ReplayException(file + " cannot be read: " + FileTrouble.of(e));
        }
    }

    private static SeriesFile of(Path file, List<Column> columns, ReadOptions options, List<String> notes) {
        if (columns.size() < 2) {
            throw new ReplayException(
                    file + " has no rows with a time and a value, such as '2026-03-01 14:30:00,41.5'");
        }
        List<Instant> times = TimeColumn.read(takeTimes(file, columns, options), options, notes::add);
        List<Series> all = new ArrayList<>();
        List<Column> usual = values(columns);
        Labels labels = new Labels(columns, usual, times);
        Optional<Column> named = options.series()
                .flatMap(typed ->
                        columns.stream().filter(it -> it.isCalled(typed)).findFirst());

        Optional<Column> label = named.filter(it -> !usual.contains(it) && labels.mayName(it));
        label.ifPresent(labels::add);
        Optional<String> only = options.series().filter(_ -> named.isEmpty());
        only.ifPresent(labels::addFor);
        boolean isChosen = named.isPresent() && label.isEmpty();
        List<Column> chosen = isChosen ? List.of(named.get()) : usual;
        columns.stream()
                .filter(it -> !isChosen && !chosen.contains(it) && !labels.has(it) && !countsRows(it))
                .filter(it -> it.cells().stream()
                        .limit(100)
                        .anyMatch(cell -> NUMBER.matcher(cell).lookingAt()))
                .forEach(it -> notes.add(it.label() + " is left out; --series reads it, or says why it cannot"));
        labels.noteDoubts(notes::add);
        for (Column column : chosen) {
            all.addAll(split(column, chosen.size() > 1, labels.names(), times, options, notes));
        }
        if (all.isEmpty()) {
            throw new ReplayException(file + " has no numbers beside its times; see --series and --separator");
        }
        List<Series> wanted = all.stream()
                .filter(it -> only.map(it.name()::equals).orElse(true))
                .toList();
        if (wanted.isEmpty()) {
            throw new ReplayException(
                    file + " has no series '" + options.series().orElseThrow() + "'; it has "
                            + all.stream().map(Series::name).toList());
        }
        return new SeriesFile(wanted, notes);
    }

    /// Finds the times, which may be in a column of dates and one of times of day, and removes them.
    private static Column takeTimes(Path file, List<Column> columns, ReadOptions options) {
        Column times = options.timeColumn()
                .map(typed -> called(file, columns, typed))
                .or(() -> columns.stream()
                        .filter(it -> !TimeColumn.isNumber(it.example())
                                && WrittenTime.parse(it.example()).isPresent())
                        .min(Comparator.comparing(
                                it -> !TIME_NAME.matcher(it.name()).matches())))
                .or(() -> columns.stream()
                        .filter(it -> TIME_NAME.matcher(it.name()).matches())
                        .findFirst())
                .or(() -> columns.stream().filter(it -> !it.example().isEmpty()).findFirst())
                .orElse(columns.getFirst());
        columns.remove(times);
        Optional<Column> clocks = columns.stream()
                .filter(it -> !times.example().contains(":")
                        && CLOCK.matcher(it.example()).matches())
                .findFirst();
        clocks.ifPresent(columns::remove);
        return clocks.map(times::joinedWith).orElse(times);
    }

    private static Column called(Path file, List<Column> columns, String typed) {
        return columns.stream()
                .filter(it -> it.isCalled(typed))
                .findFirst()
                .orElseThrow(() -> new ReplayException(file + " has no column '" + typed + "'; it has "
                        + columns.stream().map(Column::label).toList()));
    }

    /// The column `value`, or else all with numbers, except one that counts the rows.
    private static List<Column> values(List<Column> columns) {
        List<Column> filled =
                columns.stream().filter(it -> !it.example().isEmpty()).toList();
        List<Column> named =
                filled.stream().filter(it -> it.name().matches("(?i)_?value")).toList();
        if (named.size() == 1 || filled.size() == 1) {
            return named.size() == 1 ? named : filled;
        }
        return filled.stream()
                .filter(it -> ValueColumn.hasNumbers(it) && !countsRows(it))
                .toList();
    }

    private static boolean countsRows(Column column) {
        int first = column.example().equals("0") ? 0 : 1;
        return column.number() == 1
                && IntStream.range(0, column.cells().size())
                        .allMatch(i -> column.cells().get(i).equals(Integer.toString(first + i)));
    }

    private static List<Series> split(
            Column column,
            boolean isOneOfMany,
            Optional<Column> names,
            List<Instant> times,
            ReadOptions options,
            List<String> notes) {
        double[] values = ValueColumn.read(column, options.text().decimal(), notes::add);
        Map<String, List<Series.Sample>> byName = new LinkedHashMap<>();
        List<Long> empty = new ArrayList<>();
        for (int row = 0; row < values.length; row++) {
            if (Double.isNaN(values[row])) {
                empty.add(column.lines().get(row));
            } else {
                String name = names.isEmpty()
                        ? column.label()
                        : names.get().cells().get(row) + (isOneOfMany ? " " + column.label() : "");
                byName.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(new Series.Sample(times.get(row), values[row]));
            }
        }
        if (!empty.isEmpty()) {
            notes.add(column.label() + " has no value in " + Finding.text(empty.size(), "row") + ", the first in line "
                    + empty.getFirst() + "; they are left out");
        }
        byName.values().forEach(samples -> samples.sort(Comparator.comparing(Series.Sample::time)));
        return byName.entrySet().stream()
                .map(it -> new Series(it.getKey(), List.copyOf(it.getValue())))
                .toList();
    }
}
